package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.GrantRole;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.ExplainDecisionRequest;
import io.usher.proto.v1.ListDecisionsRequest;
import io.usher.proto.v1.ListSignInsRequest;
import io.usher.proto.v1.ListUsersRequest;
import io.usher.proto.v1.ResetSecondFactorsRequest;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.UnlockSignInRequest;
import io.usher.proto.v1.UserServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What operators and auditors may do depends on whom it is about. */
class StaffRolesTest {
    private final ApiFixture api = new ApiFixture().furnish().inDomain();

    @BeforeEach
    void setClock() {
        // The API compares the end of a sign-in with the wall clock.
        api.broker.elapse(Duration.ofMillis(System.currentTimeMillis()));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource({
        "user:vera, ADMIN",
        "user:corp\\vera, OPERATOR",
        "user:v*@corp.example, AUDITOR",
        "group:it@corp.example, REPORTER",
        "group:it, ADMIN"
    })
    void onlyAnAdministratorActsOnAStaffAccount(String identity, Role role) {

        api.broker.apply(new GrantRole(new IdentityPattern(identity), role));
        signIn();

        actAs(Role.OPERATOR);
        assertDenied(actionsOn("CORP\\Vera"));
        actionsOn("otto").forEach(Runnable::run);

        actAs(Role.ADMIN);
        actionsOn("vera").forEach(Runnable::run);
    }

    @Test
    void anAuditorNeedsTheRoleReporterToSeeWhoWorkedWhen() {
        String session = api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("vera")
                        .setResource("resources/desk")
                        .build())
                .getAssignment()
                .getSession();
        List<Runnable> reads = List.of(
                () -> SignInServiceGrpc.newBlockingStub(api.channel)
                        .listSignIns(ListSignInsRequest.getDefaultInstance()),
                () -> UserServiceGrpc.newBlockingStub(api.channel).listUsers(ListUsersRequest.getDefaultInstance()),
                () -> api.decisions().listDecisions(ListDecisionsRequest.getDefaultInstance()),
                () -> api.decisions()
                        .explainDecision(ExplainDecisionRequest.newBuilder()
                                .setName(session)
                                .build()));

        actAs(Role.AUDITOR);
        assertDenied(reads);
        actAs(Role.AUDITOR, Role.REPORTER);
        reads.forEach(Runnable::run);
        actAs(Role.OPERATOR);
        reads.forEach(Runnable::run);
    }

    private static void assertDenied(List<Runnable> calls) {
        assertThat(calls).extracting(call -> Errors.of(call::run).reason()).containsOnly("PERMISSION_DENIED");
    }

    private List<Runnable> actionsOn(String user) {
        return List.of(
                () -> SecondFactorServiceGrpc.newBlockingStub(api.channel)
                        .resetSecondFactors(ResetSecondFactorsRequest.newBuilder()
                                .setUser(user)
                                .setLinkSecret("l".repeat(43))
                                .build()),
                () -> SignInAttemptServiceGrpc.newBlockingStub(api.channel)
                        .unlockSignIn(UnlockSignInRequest.newBuilder()
                                .setUser(user)
                                .setNewAccount(true)
                                .build()),
                () -> SignInServiceGrpc.newBlockingStub(api.channel)
                        .signOutUser(
                                SignOutUserRequest.newBuilder().setUser(user).build()));
    }

    private void signIn() {
        actAs(Role.PORTAL);
        SignInServiceGrpc.newBlockingStub(api.channel)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(SignInToken.create())
                        .setSignIn(SignIn.newBuilder()
                                .setUser("vera@corp.example")
                                .addGroups("it@corp.example")
                                .setMethod(SignIn.Method.METHOD_DIRECTORY))
                        .build());
    }

    private void actAs(Role... roles) {
        api.actAs(
                new Caller(new Identity(List.of("cn:olga"), "olga", List.of(), List.of()), Set.of(roles), "10.1.2.3"));
    }
}
