package io.usher.node.api.signin;

import io.usher.core.command.Answer.SignInUpdated;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.command.UpdateSignIn.Step;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInStatus;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.replication.Freshness;
import io.usher.node.wire.CallFailures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the log, every few minutes, that a sign-in is in use and who checks its account. A sign-in stays usable
 * while the site cannot write: the next request tries again. Thread-safe.
 */
public record SignInUse(Calls calls) {
    private static final Logger LOG = LoggerFactory.getLogger(SignInUse.class);

    private static final Duration LONGEST_UNRECORDED = Duration.ofMinutes(5);
    /** Use that is not recorded makes the idle timeout strike early, by one such part at most. */
    private static final int PARTS_OF_IDLE_TIMEOUT = 5;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Records that the person has caused a request, unless that was done lately. */
    public CompletionStage<?> recordUse(SignIn signIn) {
        LogTime now = calls.logTime();
        return calls.open(TIMEOUT)
                .read(
                        Freshness.STALE,
                        view -> status(signIn)
                                .filter(known ->
                                        !known.used().plus(unrecorded(view)).isAfter(now)))
                .thenCompose(due -> submitIf(due.value().isPresent(), signIn, Step.USE));
    }

    /**
     * Returns the credential with which the caller has to check the account now, if that is due and nobody else does.
     */
    public CompletionStage<Optional<String>> claimCheck(SignIn signIn) {
        Optional<String> credential = status(signIn)
                .filter(known ->
                        !known.credential().isEmpty() && !known.checkDue().isAfter(calls.logTime()))
                .map(SignInStatus::credential);
        return submitIf(credential.isPresent(), signIn, Step.CLAIM_CHECK)
                .thenApply(isClaimed -> credential.filter(due -> isClaimed));
    }

    private static Optional<SignInStatus> status(SignIn signIn) {
        return signIn.status().filter(known -> !signIn.claims().passwordExpired());
    }

    private static Duration unrecorded(BrokerView view) {
        Duration part = view.securitySettings().signInIdleTimeout().dividedBy(PARTS_OF_IDLE_TIMEOUT);
        return part.isZero() || part.compareTo(LONGEST_UNRECORDED) > 0 ? LONGEST_UNRECORDED : part;
    }

    private CompletionStage<Boolean> submitIf(boolean isDue, SignIn signIn, Step step) {
        if (!isDue) {
            return CompletableFuture.completedFuture(false);
        }
        return calls.open(TIMEOUT)
                .submit(new UpdateSignIn(signIn.tokenSha256(), step, List.of(), ""), "")
                .thenApply(committed -> ((SignInUpdated) committed.reply()).isChanged())
                .exceptionally(failure -> {
                    LOG.debug(
                            "could not record {} of a sign-in of {}: {}",
                            step,
                            signIn.user(),
                            CallFailures.plainText(failure));
                    return false;
                });
    }
}
