package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.model.RequestId;
import io.usher.core.model.security.Origin;
import java.util.Optional;

/**
 * A command with its request id and origin.
 *
 * @param request the caller's request id; empty for commands that are harmless to repeat
 * @param origin identity of the caller; empty for commands of the brokers themselves
 */
public record Proposal(Optional<RequestId> request, Command command, Optional<Origin> origin) {

    /** A command of the brokers themselves, without an origin. */
    public Proposal(Optional<RequestId> request, Command command) {
        this(request, command, Optional.empty());
    }
}
