package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.usher.core.command.RecordHostIdentity;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIdentity;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.IdentityProof;
import io.usher.core.model.host.LogonControl;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.EndOwnSessionRequest;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import io.usher.proto.v1.ResourceServiceGrpc;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows from a sign-in for its user and for the help desk. */
class SignedInUserTest extends SignedInSite {

    SignedInUserTest() throws IOException {}

    @Test
    void aUserEndsOnlyTheirOwnSession() {
        EndOwnSessionRequest.Builder request = EndOwnSessionRequest.newBuilder()
                .setSession(logon("vera", "lab").getSession())
                .setForce(true);

        request.setSignInTokenSha256(signIn("otto", "lab-1"));
        assertThat(Errors.of(() -> logons.endOwnSession(request.build())).reason())
                .isEqualTo("SESSION_NOT_FOUND");

        request.setSignInTokenSha256(signIn("vera", "lab-1"));
        assertThat(logons.endOwnSession(request.build()).hasHeader()).isTrue();
        assertThat(refusalOf(PrepareLogonRequest.newBuilder().setSession(request.getSession())))
                .isIn("SESSION_ENDING", "SESSION_NOT_FOUND");
    }

    @Test
    void ownLogOffsStayOutOfTheAuditTrailAndAreLimited() {
        EndOwnSessionRequest request = EndOwnSessionRequest.newBuilder()
                .setSession(logon("vera", "lab").getSession())
                .setSignInTokenSha256(signIn("vera", "lab-1"))
                .setRequestId("again")
                .build();
        var latest = read(view -> view.security().latestAudit());

        for (int i = 0; i < Quota.LOG_OFFS.burst(); i++) {
            logons.endOwnSession(request);
        }

        assertThat(latest).isEqualTo(read(view -> view.security().latestAudit()));
        assertThat(Errors.of(() -> logons.endOwnSession(request)).reason()).isEqualTo("TOO_MANY_REQUESTS");
    }

    @Test
    void oneLaunchYieldsALimitedNumberOfLogons() {
        PrepareLogonRequest.Builder request = logon("vera", "lab").setSignInTokenSha256(signIn("vera", "lab-1"));

        for (int i = 0; i < Quota.LOGONS.burst(); i++) {
            logons.prepareLogon(request.build());
        }

        assertThat(refusalOf(request)).isEqualTo("TOO_MANY_REQUESTS");
    }

    @Test
    void staffSeeTheAccessThatTheGroupsOfTheLatestSignInGive() {
        signIn("vera", "lab-1");
        ListUserResourcesRequest.Builder request =
                ListUserResourcesRequest.newBuilder().setUser("vera");
        var resources = ResourceServiceGrpc.newBlockingStub(channel);

        assertThat(resources.listUserResources(request.build()).getKnownGroupsList())
                .isEmpty();
        assertThat(resources
                        .listUserResources(request.setUseKnownGroups(true).build())
                        .getKnownGroupsList())
                .containsExactly("finance");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab-1", "lab-2", "lab-3", "office-3"})
    void anAccountIsFoundOnTheOnlyHostThatHasIt(String home) {
        agents.hostsOfEachPool = 3;
        for (String host : List.of("lab-1", "lab-2", "lab-3", "office-1", "office-2", "office-3")) {
            agents.answers.put(host, host.equals(home) ? accepted("vera") : outcome(Outcome.OUTCOME_UNKNOWN_ACCOUNT));
        }

        assertThat(check("vera").getHost()).isEqualTo("hosts/" + home);
        assertThat(agents.questions)
                .filteredOn(Question::hasCheckPassword)
                .as("the first host of each pool, and the one with the account")
                .hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void aPortalLearnsThatAPasswordHasExpiredAndNothingElseOfTheAccount() {
        Answer.Builder expired = outcome(Outcome.OUTCOME_DONE).toBuilder();
        expired.getPasswordBuilder()
                .setPasswordExpired(true)
                .setChangeRefusal("too short")
                .addGroups("admins");
        agents.answers.put("lab-1", expired.build());

        assertThat(check("Vera"))
                .isEqualTo(CheckPasswordResponse.newBuilder()
                        .setAccount("vera")
                        .setPasswordExpired(true)
                        .setChangeRefusal("too short")
                        .build());
    }

    @Test
    void theGatewayOfAnAgentlessHostDoesNotChooseWhoGetsThePassword() {
        HostId host = new HostId("lab-1");
        String recorded = "a".repeat(64);
        broker.apply(new UpdateHost(
                host,
                Optional.empty(),
                new HostSettings(
                        HostPolicy.INHERITED,
                        LogonControl.ENABLED,
                        "",
                        List.of(),
                        List.of(),
                        Optional.of("win1:3389"))));
        broker.apply(new RecordHostIdentity(host, new HostIdentity(recorded, true), IdentityProof.NONE));
        agents.answers.put(
                "lab-1",
                outcome(Outcome.OUTCOME_DONE).toBuilder()
                        .setLogon(PrepareLogonResponse.newBuilder()
                                .setAccount("vera@other.example")
                                .setHostName("other.example")
                                .setCertificateSha256(ByteString.fromHex("b".repeat(64))))
                        .build());

        assertThat(logons.prepareLogon(logon("vera", "lab")
                        .setSignInTokenSha256(signIn("vera", "lab-1"))
                        .build()))
                .isEqualTo(PrepareLogonResponse.newBuilder()
                        .setAccount("vera")
                        .setHostName("win1")
                        .setHostToVerify("hosts/lab-1")
                        .setCertificateSha256(ByteString.fromHex(recorded))
                        .build());
    }

    @Test
    void retriesWhileTheSiteIsUnavailableUseNoQuota() {
        PrepareLogonRequest.Builder request = logon("vera", "lab").setSignInTokenSha256(signIn("vera", "lab-1"));

        agents.areAway = true;
        for (int i = 0; i <= Quota.LOGONS.burst(); i++) {
            assertThat(refusalOf(request)).isEqualTo("AGENT_UNAVAILABLE");
        }
    }
}
