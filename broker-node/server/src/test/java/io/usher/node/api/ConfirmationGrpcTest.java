package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.usher.node.web.ErrorText;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Consequence;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The API refuses a grave change unless its request confirms it. */
class ConfirmationGrpcTest {

    private static final String SHORTER = "security_settings { access_record_retention_days: 7 }";

    private final ApiFixture api = new ApiFixture().furnish();
    private final TextCalls calls = new TextCalls(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void theErrorHasTheListAndNamesTheFlag() {
        Throwable refused = catchThrowable(() -> calls.ask("UpdateSecuritySettings", SHORTER));

        assertThat(Errors.of(refused).code()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(Errors.of(refused).message()).contains("set confirm", "--yes", "[CONFIRMATION_REQUIRED]");
        assertThat(ErrorText.of(Objects.requireNonNull(StatusProto.fromThrowable(refused))))
                .as("the error of a call as JSON")
                .contains("google.rpc.PreconditionFailure", "\"type\": \"KIND_RECORDS_DELETED\"");
        assertThat(calls.ask("GetSecuritySettings", "").toString()).contains("access_record_retention_days: 400");
    }

    @Test
    void aDryRunAndTheConfirmedChangeReturnTheSameList() {
        List<Consequence> foretold = consequences("UpdateSecuritySettings", SHORTER + " validate_only: true");

        assertThat(foretold).extracting(Consequence::getKind).containsExactly(Consequence.Kind.KIND_RECORDS_DELETED);
        assertThat(consequences("UpdateSecuritySettings", SHORTER + " confirm: true"))
                .isEqualTo(foretold);
    }

    @Test
    void aBatchIsConfirmedAndJudgedAsAWhole() {
        String batch = "changes { update_security_settings { " + SHORTER + " confirm: true } }";
        assertThat(Errors.of(() -> calls.ask("ChangeSettings", batch)).reason()).isEqualTo("CONFIRMATION_REQUIRED");

        calls.ask("CreateFolder", "folder_id: 'old' folder { default_effect: FILTER_EFFECT_DENY }");
        calls.ask("UpdateResource", "resource { name: 'resources/desk' folder: 'folders/old' }");
        String rulesMove = """
                changes { update_folder { folder { name: 'folders/old' default_effect: FILTER_EFFECT_ALLOW } } }
                changes { update_resource { resource { name: 'resources/desk' default_effect: FILTER_EFFECT_DENY } } }
                """;
        assertThat(consequences("ChangeSettings", rulesMove)).noneMatch(Consequence::getNeedsConfirmation);
    }

    @Test
    void anUndoNeedsAConfirmationToo() {
        Message closed =
                calls.ask("UpdateResource", "resource { name: 'resources/desk' default_effect: FILTER_EFFECT_DENY }");
        String undo = "position: '" + TextCalls.header(closed).getRevision() + "'";

        assertThat(Errors.of(() -> calls.ask("RevertChange", undo)).message()).contains("opens to everyone: desk");
        assertThat(consequences("RevertChange", undo + " confirm: true")).hasSize(1);
    }

    @Test
    void aRetryGetsItsFirstAnswerAlthoughTheChangeWouldNowBeGrave() {
        calls.ask("CreatePool", "pool_id: 'lab'");
        calls.ask("DeletePool", "name: 'pools/lab' request_id: 'r1'");
        calls.ask("CreatePool", "pool_id: 'lab'");
        calls.ask("AddHost", "host_id: 'win' host { pool: 'pools/lab' agentless_address: 'win:3389' }");
        calls.ask("CreateBinding", "binding { host: 'hosts/win' pool: 'pools/lab' user: 'anna' }");
        calls.ask("DeleteHost", "name: 'hosts/win'");

        assertThat(Errors.of(() -> calls.ask("DeletePool", "name: 'pools/lab'")).reason())
                .isEqualTo("CONFIRMATION_REQUIRED");
        assertThat(consequences("DeletePool", "name: 'pools/lab' request_id: 'r1'"))
                .isEmpty();
    }

    @Test
    void aHostWithItsOwnersFilesGoesToAnotherUserOnlyWhenConfirmed() {
        String add = "host_id: 'win' host { pool: 'pools/office' agentless_address: 'win:3389' }";
        String bind = "binding { host: 'hosts/win' pool: 'pools/office' user: '%s' }";
        calls.ask("AddHost", add);
        calls.ask("CreateBinding", bind.formatted("anna"));
        // A host that comes back counts as used by its owner.
        calls.ask("DeleteHost", "name: 'hosts/win'");
        calls.ask("AddHost", add);
        calls.ask("DeleteBinding", "name: 'bindings/win'");

        assertThat(Errors.of(() -> calls.ask("CreateBinding", bind.formatted("ben")))
                        .message())
                .contains("with their owners' files: win (user anna)");
        assertThat(consequences("CreateBinding", bind.formatted("anna"))).isEmpty();
    }

    @Test
    void endingASessionNeedsNeitherAConfirmationNorARead() {
        AssignSessionResponse assigned =
                (AssignSessionResponse) calls.ask("AssignSession", "user: 'anna' resource: 'resources/desk'");
        String end = "name: '" + assigned.getAssignment().getSession() + "'";
        assertThat(consequences("EndSession", end + " validate_only: true"))
                .extracting(Consequence::getDescription)
                .containsExactly("ends the sessions of: anna on h1");
        int reads = api.broker.linearizableReads();

        calls.ask("EndSession", end);

        assertThat(api.broker.linearizableReads()).isEqualTo(reads);
    }

    @Test
    void theListStaysShortForManyHosts() {
        for (int n = 0; n < 500; n++) {
            api.addHost("many" + n);
        }

        assertThat(consequences("UpdatePool", "pool { name: 'pools/office' disconnected_timeout { seconds: 60 } }"))
                .singleElement()
                .satisfies(sooner -> {
                    assertThat(sooner.getDescription()).endsWith(" and 496 more");
                    assertThat(sooner.getSubjectsList()).hasSize(10);
                    assertThat(sooner.getSubjectCount()).isEqualTo(501);
                });
    }

    private List<Consequence> consequences(String method, String request) {
        return TextCalls.header(calls.ask(method, request)).getConsequencesList();
    }
}
