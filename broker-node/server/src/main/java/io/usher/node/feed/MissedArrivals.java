package io.usher.node.feed;

import io.usher.core.event.Event;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Session;
import io.usher.node.condition.Problem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects hosts that assigned users no longer connect to. This does not prove a fault, since users may only have saved
 * the .rdp file, so it raises a warning and does not affect host selection. Thread-safe.
 */
public final class MissedArrivals {

    /** Different users in a row: a single one who tries repeatedly may have a client that does not work. */
    static final int MANY = 10;
    /** A warning clears once no further user has failed to connect for this long, for example after a drain. */
    static final Duration RECENT = Duration.ofHours(1);

    private static final int MAX_NAMED = 5;

    private final Map<HostId, Missed> hosts = new ConcurrentHashMap<>();
    private final InstantSource clock;

    /** The users since the last arrival, at most {@link #MANY}. */
    private record Missed(Set<UserName> users, LogTime latest) {

        Missed with(UserName user, LogTime now) {
            if (users.size() == MANY) {
                return new Missed(users, now);
            }
            Set<UserName> more = new HashSet<>(users);
            more.add(user);
            return new Missed(more, now);
        }
    }

    /** @param clock what log time is compared with */
    public MissedArrivals(InstantSource clock) {
        this.clock = clock;
    }

    /** Takes note of an applied entry. */
    public void applied(LogTime now, List<Event> events) {
        for (Event event : events) {
            if (event instanceof SessionChanged changed) {
                heard(changed.session(), changed.change(), now);
            }
        }
    }

    private void heard(Session session, SessionChange change, LogTime now) {
        if (session.state().hasClient()) {
            hosts.remove(session.host());
        } else if (change == SessionChange.ENDED
                && session.status().endReason().equals(Optional.of(EndReason.LEASE_EXPIRED))
                && !session.isPrelaunched()) {
            hosts.merge(
                    session.host(),
                    new Missed(Set.of(session.user()), now),
                    (before, one) -> before.with(session.user(), now));
        }
    }

    /** Returns the warning for an operator; empty where users arrive. */
    public Optional<Problem> warning() {
        LogTime since = new LogTime(Math.max(0, clock.millis() - RECENT.toMillis()));
        hosts.values().removeIf(missed -> !missed.latest().isAfter(since));
        List<String> missed = hosts.entrySet().stream()
                .filter(host -> host.getValue().users().size() >= MANY)
                .map(host -> host.getKey().value())
                .sorted(Comparator.naturalOrder())
                .toList();
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        String more = missed.size() > MAX_NAMED ? " and " + (missed.size() - MAX_NAMED) + " more" : "";
        return Optional.of(new Problem(
                "the last " + MANY + " users or more did not connect to "
                        + String.join(", ", missed.subList(0, Math.min(missed.size(), MAX_NAMED))) + more,
                "check that clients reach the address in 'usher host get', and drain the host until they do"));
    }
}
