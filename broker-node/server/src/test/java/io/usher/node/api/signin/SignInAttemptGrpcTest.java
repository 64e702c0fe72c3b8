package io.usher.node.api.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status.Code;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInFailure.Reason;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.node.api.Errors;
import io.usher.node.signin.AttemptLimits;
import io.usher.proto.v1.BeginSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest;
import io.usher.proto.v1.SignOutUserRequest;
import io.usher.proto.v1.UnlockSignInRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Attempts to sign in, as portals report them. */
class SignInAttemptGrpcTest {
    private final SignInSite site;

    SignInAttemptGrpcTest() throws IOException {
        site = new SignInSite();
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void onlyTheUsersOwnBrowserGetsPastALockUntilTheUserIsSignedOutEverywhere() {
        site.signIn("vera", "laptop");
        site.signIn("bob", "phone");
        lock("vera");

        assertThat(isAllowed("VERA", "laptop")).isTrue();
        assertThat(isAllowed("vera", "phone")).isFalse();
        assertThat(isAllowed("vera", "")).isFalse();

        site.signIns.signOutUser(SignOutUserRequest.newBuilder().setUser("vera").build());
        assertThat(isAllowed("vera", "laptop")).isFalse();
    }

    @Test
    void aDryRunUnlocksNobody() {
        lock("vera");
        UnlockSignInRequest.Builder unlock = UnlockSignInRequest.newBuilder().setUser("Vera");

        site.attempts.unlockSignIn(unlock.setValidateOnly(true).build());
        assertThat(isAllowed("vera", "")).isFalse();
        site.attempts.unlockSignIn(unlock.setValidateOnly(false).build());

        assertThat(isAllowed("vera", "")).isTrue();
    }

    @Test
    void failuresReachTheLogInFewEntriesAndNameOnlyAccounts() {
        long began = System.nanoTime();
        fail("CORP\\Vera", "vera");
        for (int i = 0; i < 50; i++) {
            fail("my password", "");
        }

        await().atMost(Duration.ofMinutes(1))
                .until(() -> failures().stream().mapToInt(SignInFailure::count).sum() == 51);

        assertThat(site.submitted)
                .hasSizeLessThanOrEqualTo(
                        1 + (int) Duration.ofNanos(System.nanoTime() - began).toSeconds() / 5);
        assertThat(site.submitted.toString()).doesNotContain("my password");
        assertThat(failures().get(0))
                .isEqualTo(new SignInFailure(
                        Optional.of(new UserName("vera")),
                        Reason.WRONG_PASSWORD,
                        new SignInSource("192.0.2.9", "local:administrator"),
                        1));
        assertThat(failures()).extracting(SignInFailure::reason).contains(Reason.TOO_MANY_ATTEMPTS);
    }

    @Test
    void aMalformedRequestIsRefusedWithoutRepeatingTheName() {
        BeginSignInAttemptRequest good = request("my password", "");
        for (BeginSignInAttemptRequest.Builder bad : List.of(
                good.toBuilder().clearAttemptId(),
                good.toBuilder().setUser("my password\n"),
                good.toBuilder().setClientAddress("desk.example"),
                good.toBuilder().setBrowserSecret("x".repeat(65)))) {
            Errors refused = Errors.of(() -> site.attempts.beginSignInAttempt(bad.build()));

            assertThat(refused.code()).isEqualTo(Code.INVALID_ARGUMENT);
            assertThat(refused.toString()).doesNotContain("my password");
        }
    }

    @Test
    void aLockedAccountIsRecordedAsSuch() {

        site.attempts.finishSignInAttempt(FinishSignInAttemptRequest.newBuilder()
                .setAttemptId(UUID.randomUUID().toString())
                .setOutcome(FinishSignInAttemptRequest.Outcome.OUTCOME_WRONG_PASSWORD)
                .setAccountProblem(FinishSignInAttemptRequest.AccountProblem.ACCOUNT_PROBLEM_LOCKED)
                .setAccount("vera")
                .setClientAddress("192.0.2.9")
                .build());

        await().untilAsserted(() ->
                assertThat(failures()).extracting(SignInFailure::reason).containsExactly(Reason.ACCOUNT_LOCKED));
    }

    private List<SignInFailure> failures() {
        return site.submitted.stream()
                .flatMap(command -> ((RecordSignInFailures) command).failures().stream())
                .toList();
    }

    private void lock(String user) {
        for (int i = 0; i < AttemptLimits.OF_NAME_AND_ADDRESS; i++) {
            fail(user, user);
        }
    }

    private void fail(String typed, String account) {
        BeginSignInAttemptRequest request = request(typed, "");
        if (!site.attempts.beginSignInAttempt(request).hasRetryDelay()) {
            site.attempts.finishSignInAttempt(FinishSignInAttemptRequest.newBuilder()
                    .setAttemptId(request.getAttemptId())
                    .setOutcome(FinishSignInAttemptRequest.Outcome.OUTCOME_WRONG_PASSWORD)
                    .setAccount(account)
                    .setClientAddress(request.getClientAddress())
                    .build());
        }
    }

    private boolean isAllowed(String typed, String browserSecret) {
        return !site.attempts.beginSignInAttempt(request(typed, browserSecret)).hasRetryDelay();
    }

    private static BeginSignInAttemptRequest request(String typed, String browserSecret) {
        return BeginSignInAttemptRequest.newBuilder()
                .setAttemptId(UUID.randomUUID().toString())
                .setUser(typed)
                .setClientAddress("192.0.2.9")
                .setBrowserSecret(browserSecret)
                .build();
    }
}
