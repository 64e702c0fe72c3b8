package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.usher.core.command.GrantRole;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.proto.v1.AuditEntry;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsResponse;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.RevertChangeRequest;
import io.usher.proto.v1.SettingsServiceGrpc;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Several changes of settings by one call: all or none, and each as if it had come alone. */
class SettingsGrpcTest {

    private static final String LAB = "changes { create_pool { pool_id: 'lab' pool { description: 'first' } } } ";
    private static final String LAB_DESK = "changes { create_resource { resource_id: 'lab-desk' resource { kind:"
            + " KIND_DESKTOP pools: 'pools/lab' } } } ";
    private static final String OFFICE = "changes { update_pool { pool { name: 'pools/office' description: 'x' } } } ";

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void eachChangeFindsWhatThoseBeforeItMake() throws Exception {
        change(LAB + LAB_DESK + OFFICE);

        assertThat(pools()).extracting(Pool::getDescription).containsExactly("first", "x");
    }

    @Test
    void oneThatIsRefusedLeavesNothingOfTheOthers() {
        Errors refused = Errors.of(() -> change(LAB + "changes { delete_pool { name: 'pools/office' } }"));

        assertThat(refused.reason()).isEqualTo("POOL_IN_USE");
        assertThat(refused.metadata()).containsEntry("change", "1").containsEntry("pool", "office");
        assertThat(pools()).extracting(Pool::getName).containsExactly("pools/office");
    }

    @Test
    void tellsAllMistakesAtOnceButNotWhatFollowsFromThem() {
        Errors refused = Errors.of(() -> change("changes { create_pool { pool_id: 'lab' pool { host_weight: -1 } } } "
                + LAB_DESK + "changes { delete_pool { name: 'pools/office' } }"));

        assertThat(refused.code()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(refused.fields()).containsExactly("changes[0].pool.host_weight", "changes[2]");
    }

    @Test
    void refusesNothingTwiceOfOneObjectAndWhatItDoesNotKnow() {
        assertThat(Errors.of(() -> change("")).fields()).containsExactly("changes");
        assertThat(Errors.of(() -> change(OFFICE + OFFICE)).fields()).containsExactly("changes[1]");
        assertThat(Errors.of(() -> change("changes { }")).fields()).containsExactly("changes[0].request");
    }

    @Test
    void aRetryGetsTheFirstAnswerAndAnotherRequestNone() throws Exception {
        String request = LAB + LAB_DESK + "request_id: 'r1'";
        change(request);
        List<Pool> made = pools();

        change(request);
        assertThat(pools()).isEqualTo(made);
        assertThat(Errors.of(() -> change(LAB + "request_id: 'r1'")).reason()).isEqualTo("REQUEST_ID_REUSED");
    }

    @Test
    void aRetryOfARefusedRequestIsRefusedAgain() {
        String request = "changes { revoke_role { identity: 'cn:anna' role: ROLE_ADMIN } } request_id: 'r1'";
        api.broker.apply(new GrantRole(new IdentityPattern("cn:anna"), Role.ADMIN));

        assertThat(Errors.of(() -> change(request)).reason()).isEqualTo("LAST_ADMINISTRATOR");
        assertThat(Errors.of(() -> change(request)).reason()).isEqualTo("LAST_ADMINISTRATOR");
    }

    @Test
    void keepsTheEtagThatACallerExpects() {
        Errors refused = Errors.of(() ->
                change("changes { update_pool { pool { name: 'pools/office' description: 'x'" + " etag: '1-7' } } }"));

        assertThat(refused.reason()).isEqualTo("ETAG_MISMATCH");
    }

    @Test
    void eachChangeIsOnRecordAndCanBeReverted() throws Exception {
        change(LAB + OFFICE);
        AuditServiceGrpc.AuditServiceBlockingStub audit = AuditServiceGrpc.newBlockingStub(api.channel);
        List<AuditEntry> entries = audit.listAuditEntries(ListAuditEntriesRequest.getDefaultInstance())
                .getEntriesList();
        List<AuditEntry> latest = entries.subList(entries.size() - 2, entries.size());

        assertThat(latest).extracting(AuditEntry::getCommand).containsExactly("CreatePool", "UpdatePool");
        var reverted = audit.revertChange(RevertChangeRequest.newBuilder()
                .setPosition(latest.get(1).getPosition())
                .build());
        assertThat(reverted.getObject()).isEqualTo("pools/office");
        assertThat(pools()).extracting(Pool::getDescription).containsExactly("first", "");
    }

    private ChangeSettingsResponse change(String text) throws Exception {
        return SettingsServiceGrpc.newBlockingStub(api.channel).changeSettings(request(text));
    }

    private static ChangeSettingsRequest request(String text) throws Exception {
        return TextFormat.parse(text, ChangeSettingsRequest.class);
    }

    private List<Pool> pools() {
        return api.pools().listPools(ListPoolsRequest.getDefaultInstance()).getPoolsList();
    }
}
