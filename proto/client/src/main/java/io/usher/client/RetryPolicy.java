package io.usher.client;

import io.grpc.Status;
import java.time.Duration;

/**
 * Decides whether a call gets another attempt.
 *
 * @param timeout the default time limit for a call with all its attempts
 * @param pause the wait between two rounds through the brokers
 * @param untilTimeout see {@link ClientBuilder#retryUntilTimeout}
 */
record RetryPolicy(Duration timeout, Duration pause, boolean untilTimeout) {
    /** An attempt that its deadline cuts short would only turn a known outcome into an unknown one. */
    private static final Duration MIN_ATTEMPT = Duration.ofMillis(250);

    /** Whether the call goes on after this failure. */
    boolean retries(Failure failure, boolean isFirstRound) {
        if (failure.isTransient()) {
            return true;
        }
        // A broker may refuse the old certificate of an open connection, and accept the current one on the next.
        boolean mayAuthenticateNext = isFirstRound && failure.code() == Status.Code.UNAUTHENTICATED;
        return untilTimeout && (failure.hasReason("OVERLOADED") || mayAuthenticateNext);
    }

    /** Whether to ask the brokers again after none of them has served. */
    boolean allowsAnotherRound(long remainingNanos, boolean anyReachable) {
        return (anyReachable || untilTimeout)
                && remainingNanos > pause.plus(MIN_ATTEMPT).toNanos();
    }
}
