package io.usher.node.agent;

import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.agent.session.XrdpStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows the sessions of a fixture, and ends them unless that is to fail. */
record FailingAtWill(AgentFixture fixture) implements SessionSource {
    @Override
    public List<ObservedSession> observe() throws SessionSourceException {
        fixture.looks.incrementAndGet();
        if (fixture.looksFail.get()) {
            throw new SessionSourceException(SessionSourceException.Kind.UNAVAILABLE, "planned");
        }
        return fixture.sessions.observe().stream()
                .map(session -> new ObservedSession(
                        session.key(),
                        session.user(),
                        session.state(),
                        session.clientAddress(),
                        session.started(),
                        session.unused(),
                        Optional.ofNullable(fixture.displays.get(session.key()))))
                .toList();
    }

    @Override
    public Map<HostConnection, Set<String>> desktopsOf(Set<HostConnection> connections) {
        return Map.copyOf(fixture.reachedDesktops);
    }

    @Override
    public int sessionLimit() {
        return fixture.sessionLimit.get();
    }

    @Override
    public XrdpStatus xrdp() {
        return fixture.xrdpStatus;
    }

    @Override
    public Map<String, Duration> unserved() {
        return fixture.unserved;
    }

    @Override
    public void message(String key, UserMessage message) throws SessionSourceException {
        fixture.sessions.message(key, message);
    }

    @Override
    public void end(String key) throws SessionSourceException {
        try {
            fixture.endsHang.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (fixture.endsFail.get()) {
            fixture.failedEnds.incrementAndGet();
            throw new SessionSourceException(SessionSourceException.Kind.FAILED, "planned");
        }
        fixture.sessions.end(key);
    }

    @Override
    public void reset(String key) throws SessionSourceException {
        if (!fixture.displays.containsKey(key)) {
            SessionSource.super.reset(key);
        }
        fixture.resets.add(key);
    }

    @Override
    public void disconnect(String key) {
        fixture.sessions.disconnect(key);
    }
}
