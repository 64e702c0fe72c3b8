package io.usher.node.agent.idle;

import io.usher.core.model.host.ObservedState;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.process.BootClock;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks the connected desktops of a host while its pool has an idle timeout. One check runs at a time, so that other
 * work at the session source gets its turn. Used by the agent's loop alone.
 */
public final class IdleWatch {
    private final SessionSource source;
    private final BootClock clock;
    private final Executor loop;
    private final Executor worker;
    private final Map<String, IdleDesktop> desktops = new TreeMap<>();
    /** The sessions/{session} whose latest client is a tab. */
    private final Set<String> tabSessions = new HashSet<>();

    private final Set<String> tabKeys = new HashSet<>();
    private Duration timeout = Duration.ZERO;
    private boolean isChecking;

    /** @param worker may block */
    public IdleWatch(SessionSource source, BootClock clock, Executor loop, Executor worker) {
        this.source = source;
        this.clock = clock;
        this.loop = loop;
        this.worker = worker;
    }

    /** Sets the timeout; zero for none. */
    public void setTimeout(Duration newTimeout) {
        timeout = newTimeout;
    }

    /** Records the kind of client that was admitted to sessions/{session}. */
    public void admitted(String session, boolean isTab) {
        if (isTab) {
            tabSessions.add(session);
        } else {
            tabSessions.remove(session);
        }
    }

    /** Takes a new list of sessions, and the inventory that names them. */
    public void observed(List<ObservedSession> sessions, Supplier<List<InventoryEntry>> inventory) {
        Map<String, IdleDesktop> before = Map.copyOf(desktops);
        desktops.clear();
        for (ObservedSession session : sessions) {
            boolean isDesktop = session.display().isPresent() || source.hasDesktopsOnly();
            if (!timeout.isZero() && isDesktop && session.state() != ObservedState.DISCONNECTED) {
                desktops.put(
                        session.key(),
                        Objects.requireNonNullElseGet(
                                before.get(session.key()), () -> new IdleDesktop(session, source, clock)));
            }
        }
        tabKeys.clear();
        if (!tabSessions.isEmpty()) {
            List<InventoryEntry> tabs = inventory.get().stream()
                    .filter(entry -> tabSessions.contains(entry.getSession()))
                    .toList();
            tabSessions.retainAll(tabs.stream().map(InventoryEntry::getSession).collect(Collectors.toSet()));
            tabs.forEach(entry -> tabKeys.add(entry.getKey()));
        }
        checkNext();
    }

    /** Marks an entry as idle if it is. */
    public InventoryEntry describe(InventoryEntry entry) {
        IdleDesktop desktop = desktops.get(entry.getKey());
        return desktop != null && desktop.isIdle() && entry.getState() == InventoryEntry.State.STATE_ACTIVE
                ? entry.toBuilder().setState(InventoryEntry.State.STATE_IDLE).build()
                : entry;
    }

    private void checkNext() {
        if (isChecking || desktops.isEmpty() || timeout.isZero()) {
            return;
        }
        var next = Collections.min(
                desktops.entrySet(),
                Comparator.comparing(known -> known.getValue().nextCheck(timeoutOf(known.getKey()))));
        IdleDesktop desktop = next.getValue();
        Duration own = timeoutOf(next.getKey());
        if (desktop.nextCheck(own).compareTo(clock.sinceBoot()) <= 0) {
            isChecking = true;
            worker.execute(() -> {
                try {
                    desktop.check(own);
                } finally {
                    loop.execute(() -> isChecking = false);
                }
                loop.execute(this::checkNext);
            });
        }
    }

    /** A tab warns in its user's language and disconnects by itself. The host steps in only if it has not. */
    private Duration timeoutOf(String key) {
        return tabKeys.contains(key) ? timeout.plus(IdleDesktop.warning(timeout).multipliedBy(3)) : timeout;
    }
}
