package io.usher.node.replication;

import io.usher.core.command.Command;
import io.usher.core.model.RequestId;
import io.usher.core.model.security.Origin;
import java.util.Optional;

/**
 * A command to be committed.
 *
 * @param request the caller's request id; empty only for commands that are harmless to repeat
 * @param deadline when the caller stops waiting; a command that has not entered the log by then never will
 * @param origin identity of the caller; empty for commands of the brokers themselves
 */
public record Submission(Command command, Optional<RequestId> request, Deadline deadline, Optional<Origin> origin) {

    /** A command of the brokers themselves, without an origin. */
    public Submission(Command command, Optional<RequestId> request, Deadline deadline) {
        this(command, request, deadline, Optional.empty());
    }
}
