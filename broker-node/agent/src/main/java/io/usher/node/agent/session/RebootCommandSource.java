package io.usher.node.agent.session;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decorates another session source with the configured reboot command.
 *
 * @param source supplies the sessions
 * @param rebootCommand program with its arguments; empty for a host that cannot be restarted
 * @param timeLimit longest time that the program may take
 */
public record RebootCommandSource(SessionSource source, List<String> rebootCommand, Duration timeLimit)
        implements SessionSource {

    public RebootCommandSource {
        rebootCommand = List.copyOf(rebootCommand);
    }

    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        return source.observe();
    }

    @Override
    public List<String> keys() throws SessionSourceException {
        return source.keys();
    }

    @Override
    public int sessionLimit() {
        return source.sessionLimit();
    }

    @Override
    public Map<String, Duration> unserved() {
        return source.unserved();
    }

    @Override
    public XrdpStatus xrdp() {
        return source.xrdp();
    }

    @Override
    public Map<HostConnection, Set<String>> desktopsOf(Set<HostConnection> connections) throws SessionSourceException {
        return source.desktopsOf(connections);
    }

    @Override
    public Duration idleTime(ObservedSession session) throws SessionSourceException {
        return source.idleTime(session);
    }

    @Override
    public void end(String key) throws SessionSourceException {
        source.end(key);
    }

    @Override
    public void disconnect(String key) throws SessionSourceException {
        source.disconnect(key);
    }

    @Override
    public void reset(String key) throws SessionSourceException {
        source.reset(key);
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        source.message(key, message);
    }

    @Override
    public void reboot() throws SessionSourceException {
        if (rebootCommand.isEmpty()) {
            throw SessionSourceException.unsupported("reboot the host: host.reboot-command is not set");
        }
        new BoundedCommand(timeLimit).perform(rebootCommand);
    }
}
