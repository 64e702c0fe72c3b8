package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.security.Origin;
import java.util.Optional;

/**
 * The context of a command in the log.
 *
 * @param position position of the command in the log
 * @param proposed time that the primary stamped; the core never lets time go backwards
 * @param request the caller's id of the request; empty for the primary's own commands, which are harmless to repeat
 * @param origin identity of the caller; empty for commands of the brokers themselves, and for routine commands
 * @param part which of the commands that are executed together, from 1; 0 for a single command
 */
public record CommandContext(
        LogPosition position, LogTime proposed, Optional<RequestId> request, Optional<Origin> origin, int part) {

    /** The context of a single command. */
    public CommandContext(
            LogPosition position, LogTime proposed, Optional<RequestId> request, Optional<Origin> origin) {
        this(position, proposed, request, origin, 0);
    }

    /** The context of a command without a request id and an origin. */
    public CommandContext(LogPosition position, LogTime proposed, Optional<RequestId> request) {
        this(position, proposed, request, Optional.empty());
    }

    /** Makes sure that positions which the core derives cannot be those of other commands. */
    public CommandContext {
        if (position.index() < 1 || position.ordinal() >= LogPosition.MAX_COMMANDS) {
            throw new IllegalArgumentException("a command must stand in an entry from 1, at 0 to "
                    + (LogPosition.MAX_COMMANDS - 1) + ", found " + position);
        }
    }

    public CommandContext notBefore(LogTime now) {
        return now.isAfter(proposed) ? at(now) : this;
    }

    public CommandContext at(LogTime time) {
        return new CommandContext(position, time, request, origin, part);
    }

    /** The context of one of several commands that are executed together; each has a position of its own. */
    public CommandContext part(int n) {
        return new CommandContext(position, proposed, request, origin, n);
    }

    @Override
    public LogPosition position() {
        return part == 0 ? position : position.derived(part);
    }

    /** The same context on behalf of an earlier request. */
    public CommandContext inAnswerTo(Optional<RequestId> earlier) {
        return new CommandContext(position, proposed, earlier, origin, part);
    }

    /** Log time of the command. */
    public LogTime now() {
        return proposed;
    }
}
