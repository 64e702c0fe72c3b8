package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.Role;
import io.usher.core.model.session.QueueEntryId;
import io.usher.node.api.call.AccountQuotas.Quota;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.CancelQueueEntryRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.VerifySecondFactorRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One user repeats a request without end. Quotas refill meanwhile, so the tests expect no exact number. */
class RepeatedRequestsTest {
    private final ApiFixture api = new ApiFixture().furnish();

    @BeforeEach
    void setClock() {
        // The API compares the end of a sign-in with the wall clock.
        api.broker.elapse(Duration.ofMillis(System.currentTimeMillis()));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void assignmentsAreLimitedForASignedInUserAndNotForOthers() {
        assertLimited(() -> assign("anna", "token"));

        assertThat(assign("bert", "token").getSession()).isNotEmpty();
    }

    @Test
    void aClientsAssignmentsAreLimited() {
        actAs(Role.CLIENT);
        assertLimited(() -> assign("olga", ""));
    }

    @Test
    void aStrangerWhoGivesHerNameDoesNotUseUpHerQuota() {
        for (int i = 0; i < 2 * Quota.ASSIGNMENTS.burst(); i++) {
            assign("anna", "");
        }

        assertThat(assign("anna", "token").getSession()).isNotEmpty();
    }

    @Test
    void aPasswordHolderIsLimitedAndTheOwnerStillSignsIn() {
        FactorClient client = FactorClient.newBuilder()
                .setToken(signIn("203.0.113.9"))
                .setAddress("203.0.113.9")
                .build();

        assertLimited(() -> SecondFactorServiceGrpc.newBlockingStub(api.channel)
                .verifySecondFactor(
                        VerifySecondFactorRequest.newBuilder().setClient(client).build()));
        assertLimited(() -> signIn("203.0.113.9"));

        assertThat(assign("anna", signIn("192.0.2.1")).getSession()).isNotEmpty();
    }

    @Test
    void reportsOfOneLogonStopReachingTheLog() {
        Assignment assignment = assign("anna", "token");
        ReportLogonRequest report = ReportLogonRequest.newBuilder()
                .setSession(assignment.getSession())
                .setFence(assignment.getFence())
                .setOutcome(LogonOutcome.LOGON_OUTCOME_SUCCEEDED)
                .setDuration(Durations.fromSeconds(1))
                .build();
        long before = revision();

        for (int i = 0; i < 100; i++) {
            HostHealthServiceGrpc.newBlockingStub(api.channel).reportLogon(report);
        }

        assertThat(revision() - before).isBetween(1L, 2L * Quota.LOGON_REPORTS.burst());
    }

    @Test
    void leavingAQueueAgainWritesNothing() {
        actAs(Role.GATEWAY);
        long before = revision();

        assertThat(Errors.of(() -> api.queue()
                                .cancelQueueEntry(CancelQueueEntryRequest.newBuilder()
                                        .setName(Names.of(new QueueEntryId(new LogPosition(3, 0))))
                                        .build()))
                        .reason())
                .isEqualTo("NOT_WAITING");

        assertThat(revision()).isEqualTo(before);
    }

    private static void assertLimited(Runnable request) {
        Errors refusal = Errors.of(() -> IntStream.range(0, 1_000).forEach(i -> request.run()));
        assertThat(refusal.reason()).isEqualTo("TOO_MANY_REQUESTS");
    }

    private Assignment assign(String user, String token) {
        return api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setResource("resources/desk")
                        .setSignInToken(token)
                        .build())
                .getAssignment();
    }

    private String signIn(String address) {
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(api.channel)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(SignIn.newBuilder()
                                .setUser("anna")
                                .setClientAddress(address)
                                .setMethod(SignIn.Method.METHOD_DIRECTORY))
                        .build());
        return token;
    }

    private long revision() {
        return api.broker
                .read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofMinutes(1)),
                        view -> view.applied().index())
                .toCompletableFuture()
                .join()
                .value();
    }

    private void actAs(Role... roles) {
        api.actAs(
                new Caller(new Identity(List.of("cn:olga"), "olga", List.of(), List.of()), Set.of(roles), "10.1.2.3"));
    }
}
