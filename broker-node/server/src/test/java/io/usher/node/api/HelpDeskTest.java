package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.BaseEncoding;
import io.usher.core.command.AssignSession;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.UpdateBranding;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.factor.Totp;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.CreateChallengeRequest;
import io.usher.proto.v1.CreateChallengeResponse;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.EnrollSecondFactorRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.KnownUser;
import io.usher.proto.v1.ListSignInProblemsRequest;
import io.usher.proto.v1.ListUsersRequest;
import io.usher.proto.v1.ListUsersResponse;
import io.usher.proto.v1.ReportServiceGrpc;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.UserServiceGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the help desk learns about users. */
class HelpDeskTest {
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

    @Test
    void listsEachUserOnceInPages() {
        for (String user : List.of("zoe", "corp\\vera", "anna")) {
            api.broker.apply(new AssignSession(new UserName(user), new ResourceId("desk"), new ClientInfo("", "")));
        }
        signIn("vera@corp.example");
        signIn("bert");
        api.broker.apply(new ResetSecondFactors(new UserName("carl"), "ab".repeat(32), false));

        ListUsersResponse first = list(ListUsersRequest.newBuilder().setPageSize(3));
        ListUsersResponse second = list(ListUsersRequest.newBuilder().setPageToken(first.getNextPageToken()));

        assertThat(first.getUsersList()).extracting(KnownUser::getUser).containsExactly("anna", "bert", "carl");
        assertThat(second.getUsersList()).extracting(KnownUser::getUser).containsExactly("vera", "zoe");
        assertThat(second.getNextPageToken()).isEmpty();
        assertThat(list(ListUsersRequest.newBuilder().setUserContains("ERA")).getUsersList())
                .containsExactly(KnownUser.newBuilder()
                        .setUser("vera")
                        .setSignedIn(true)
                        .setSessionCount(1)
                        .build());
    }

    @Test
    void anAppIsEnrolledUnderThePortalsNameAndShowsInTheList() {
        api.broker.apply(new UpdateBranding(Optional.empty(), new Branding("Söhne: IT", "", "", "", "")));
        String link = "l".repeat(43);
        api.broker.apply(new ResetSecondFactors(new UserName("vera"), SignInToken.sha256(link), false));
        signIn("bert");
        FactorClient.Builder browser = FactorClient.newBuilder()
                .setToken(signIn("vera"))
                .setAddress("192.0.2.1")
                .setLinkSecret(link);
        var factors = SecondFactorServiceGrpc.newBlockingStub(api.channel);

        CreateChallengeResponse challenge = factors.createChallenge(CreateChallengeRequest.newBuilder()
                .setClient(browser)
                .setPurpose(CreateChallengeRequest.Purpose.PURPOSE_ENROLL_TOTP)
                .build());
        factors.enrollSecondFactor(EnrollSecondFactorRequest.newBuilder()
                .setClient(browser)
                .setCode(Totp.code(BaseEncoding.base32().decode(challenge.getTotpSecret()), Totp.step(Instant.now())))
                .build());

        assertThat(challenge.getTotpUri()).contains("/S%C3%B6hne%20IT:vera?").endsWith("&issuer=S%C3%B6hne%20IT");
        assertThat(list(ListUsersRequest.newBuilder()).getUsersList())
                .extracting(KnownUser::getTotp)
                .containsExactly(false, true);
        assertThat(list(ListUsersRequest.newBuilder().setWithoutSecondFactor(true))
                        .getUsersList())
                .extracting(KnownUser::getUser)
                .containsExactly("bert");
    }

    @Test
    void anOperatorSeesOnlyOneUsersProblemsSinceTheLatestSignIn() {
        failSignIn("vera", SignInFailure.Reason.UNAVAILABLE);
        signIn("vera");
        failSignIn("vera", SignInFailure.Reason.WRONG_PASSWORD);
        failSignIn("bert", SignInFailure.Reason.PROVIDER_REFUSED);
        failSignIn("vera", SignInFailure.Reason.PASSWORD_EXPIRED);

        assertThat(problems("CORP\\Vera"))
                .extracting(AccessEvent::getDetail)
                .containsExactly("password-expired", "wrong-password");
        assertThat(Errors.of(() -> problems("")).reason()).isEqualTo("INVALID_FIELD");
    }

    private List<AccessEvent> problems(String user) {
        actAs(Role.OPERATOR);
        return ReportServiceGrpc.newBlockingStub(api.channel)
                .listSignInProblems(
                        ListSignInProblemsRequest.newBuilder().setUser(user).build())
                .getEventsList();
    }

    private ListUsersResponse list(ListUsersRequest.Builder request) {
        actAs(Role.OPERATOR);
        return UserServiceGrpc.newBlockingStub(api.channel).listUsers(request.build());
    }

    private void failSignIn(String user, SignInFailure.Reason reason) {
        SignInSource source = new SignInSource("192.0.2.1", "g1");
        api.broker.apply(new RecordSignInFailures(
                List.of(new SignInFailure(Optional.of(new UserName(user)), reason, source, 1)), 0));
    }

    private String signIn(String user) {
        String token = SignInToken.create();
        actAs(Role.PORTAL);
        SignInServiceGrpc.newBlockingStub(api.channel)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(SignIn.newBuilder().setUser(user).setMethod(SignIn.Method.METHOD_DIRECTORY))
                        .build());
        return token;
    }

    private void actAs(Role role) {
        api.actAs(new Caller(new Identity(List.of("cn:olga"), "olga", List.of(), List.of()), Set.of(role), "10.1.2.3"));
    }
}
