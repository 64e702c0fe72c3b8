package io.usher.node.api.signin;

import io.usher.core.command.RecordSignInFailures;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInFailure.Reason;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Collects failed sign-ins into batches of a limited size, of which one at a time is written. Anyone can fail, so
 * nothing here grows with the number of failures. Thread-safe.
 */
final class FailureBatches {

    /** Room for failures that cost nothing to cause. They cannot displace wrong passwords for real accounts. */
    static final int CHEAP = 16;

    private final Function<RecordSignInFailures, CompletionStage<?>> writer;
    private final Map<Kind, Integer> ofAccounts = new LinkedHashMap<>();
    private final Map<Kind, Integer> others = new LinkedHashMap<>();
    private int omitted;
    private boolean isWriting;

    private record Kind(Optional<UserName> user, Reason reason, SignInSource source) {}

    /** @param writer writes a batch, and completes when the next one may follow */
    FailureBatches(Function<RecordSignInFailures, CompletionStage<?>> writer) {
        this.writer = writer;
    }

    void add(Optional<UserName> user, Reason reason, SignInSource source) {
        if (collect(new Kind(user, reason, source))) {
            writeNext();
        }
    }

    /** Returns whether the caller has to start writing. */
    private synchronized boolean collect(Kind kind) {
        boolean isOfAccount = kind.user().isPresent() && kind.reason().general() == Reason.WRONG_PASSWORD;
        Map<Kind, Integer> counts = isOfAccount ? ofAccounts : others;
        if (counts.containsKey(kind)
                || counts.size() < (isOfAccount ? RecordSignInFailures.MAX_FAILURES - CHEAP : CHEAP)) {
            counts.merge(kind, 1, Integer::sum);
        } else {
            omitted++;
        }
        boolean wasIdle = !isWriting;
        isWriting = true;
        return wasIdle;
    }

    private void writeNext() {
        take().ifPresent(batch -> writer.apply(batch).whenComplete((written, failure) -> writeNext()));
    }

    private synchronized Optional<RecordSignInFailures> take() {
        List<SignInFailure> failures = Stream.concat(ofAccounts.entrySet().stream(), others.entrySet().stream())
                .map(counted -> new SignInFailure(
                        counted.getKey().user(),
                        counted.getKey().reason(),
                        counted.getKey().source(),
                        counted.getValue()))
                .toList();
        isWriting = !failures.isEmpty();
        Optional<RecordSignInFailures> batch =
                isWriting ? Optional.of(new RecordSignInFailures(failures, omitted)) : Optional.empty();
        ofAccounts.clear();
        others.clear();
        omitted = 0;
        return batch;
    }
}
