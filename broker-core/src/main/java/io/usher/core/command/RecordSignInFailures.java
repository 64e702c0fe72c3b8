package io.usher.core.command;

import io.usher.core.model.Range;
import io.usher.core.model.security.SignInFailure;
import java.util.List;

/**
 * Puts the failed sign-ins of the last seconds into the log. Anyone can cause them, so they come in batches of a
 * limited size, and stay out of the state and the audit trail.
 *
 * @param omitted further attempts for which the batch had no room
 */
public record RecordSignInFailures(List<SignInFailure> failures, int omitted) implements Command {

    /** The size of a batch. */
    public static final int MAX_FAILURES = 80;

    public RecordSignInFailures {
        failures = List.copyOf(failures);
        Range.require("failures in a batch", failures.size(), 1, MAX_FAILURES);
        Range.require("omitted failures", omitted, 0, Integer.MAX_VALUE);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
