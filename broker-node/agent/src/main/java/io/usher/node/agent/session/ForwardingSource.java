package io.usher.node.agent.session;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A session source that passes every call on to another, unless it overrides it. */
public interface ForwardingSource extends SessionSource {

    /** Returns the other source. */
    SessionSource source();

    @Override
    default List<ObservedSession> observe() throws SessionSourceException {
        return source().observe();
    }

    @Override
    default List<String> keys() throws SessionSourceException {
        return source().keys();
    }

    @Override
    default int sessionLimit() {
        return source().sessionLimit();
    }

    @Override
    default Map<String, Duration> unserved() {
        return source().unserved();
    }

    @Override
    default boolean hasDesktopsOnly() {
        return source().hasDesktopsOnly();
    }

    @Override
    default Optional<Duration> locked(String key) {
        return source().locked(key);
    }

    @Override
    default boolean takeCrash(String key) {
        return source().takeCrash(key);
    }

    @Override
    default XrdpStatus xrdp() {
        return source().xrdp();
    }

    @Override
    default Map<HostConnection, Set<String>> desktopsOf(Set<HostConnection> connections) throws SessionSourceException {
        return source().desktopsOf(connections);
    }

    @Override
    default Duration idleTime(ObservedSession session) throws SessionSourceException {
        return source().idleTime(session);
    }

    @Override
    default void end(String key) throws SessionSourceException {
        source().end(key);
    }

    @Override
    default void disconnect(String key) throws SessionSourceException {
        source().disconnect(key);
    }

    @Override
    default void reset(String key) throws SessionSourceException {
        source().reset(key);
    }

    @Override
    default void message(String key, UserMessage message) throws SessionSourceException {
        source().message(key, message);
    }

    @Override
    default Map<String, Long> leaders() {
        return source().leaders();
    }

    @Override
    default void reboot() throws SessionSourceException {
        source().reboot();
    }
}
