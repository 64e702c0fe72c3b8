package io.usher.node.agent.session;

import java.time.Duration;
import java.util.List;

/**
 * Decorates another session source with the configured reboot command.
 *
 * @param source supplies the sessions
 * @param rebootCommand program with its arguments; empty for a host that cannot be restarted
 * @param timeLimit longest time that the program may take
 */
public record RebootCommandSource(SessionSource source, List<String> rebootCommand, Duration timeLimit)
        implements ForwardingSource {

    public RebootCommandSource {
        rebootCommand = List.copyOf(rebootCommand);
    }

    @Override
    public void reboot() throws SessionSourceException {
        if (rebootCommand.isEmpty()) {
            throw SessionSourceException.unsupported("reboot the host: host.reboot-command is not set");
        }
        new BoundedCommand(timeLimit).perform(rebootCommand);
    }
}
