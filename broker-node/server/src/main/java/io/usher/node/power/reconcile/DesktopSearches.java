package io.usher.node.power.reconcile;

import io.usher.core.command.AdoptClone;
import io.usher.core.command.Answer;
import io.usher.core.model.power.Machine;
import io.usher.node.power.DriverException;
import io.usher.node.power.reconcile.PowerReconciler.Driver;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs each {@link DesktopSearch} of a primary until it has succeeded, one at a time. Thread-safe. */
final class DesktopSearches {

    static final Duration RETRY = Duration.ofSeconds(30);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(DesktopSearches.class);

    private final PrimaryTerm term;
    private final ReplicatedBroker broker;
    private final NanoClock clock;
    private final Map<String, Driver> drivers;
    private final Set<DesktopSearch> done = new HashSet<>();
    private final Map<DesktopSearch, Long> failedAt = new HashMap<>();
    private Optional<Thread> running = Optional.empty();

    DesktopSearches(PrimaryTerm term, ReplicatedBroker broker, NanoClock clock, Map<String, Driver> drivers) {
        this.term = term;
        this.broker = broker;
        this.clock = clock;
        this.drivers = drivers;
    }

    /**
     * Begins a search that is due. Returns the templates whose first attempt is not over: a new clone of those could
     * take the host of a desktop.
     */
    synchronized Set<Machine> update(List<DesktopSearch> wanted) {
        done.retainAll(wanted);
        failedAt.keySet().retainAll(wanted);
        List<DesktopSearch> open = wanted.stream()
                .filter(search -> !done.contains(search)
                        && drivers.containsKey(search.template().driver()))
                .toList();
        if (running.isEmpty() && term.isCurrent()) {
            running = open.stream()
                    .filter(search ->
                            !failedAt.containsKey(search) || clock.nanoTime() - failedAt.get(search) >= RETRY.toNanos())
                    .findFirst()
                    .map(search -> DaemonThreads.start("desktop-search", () -> run(search)));
        }
        return open.stream()
                .filter(search -> !failedAt.containsKey(search))
                .map(DesktopSearch::template)
                .collect(Collectors.toSet());
    }

    synchronized void end() {
        running.ifPresent(Thread::interrupt);
    }

    synchronized boolean isIdle() {
        return running.isEmpty();
    }

    private void run(DesktopSearch search) {
        boolean isDone = false;
        try {
            DesktopSearch.Known known = broker.read(
                            Freshness.LINEARIZABLE, Deadline.after(TIMEOUT), DesktopSearch.Known::of)
                    .toCompletableFuture()
                    .get()
                    .value();
            boolean isTooEarly = false;
            for (AdoptClone command : search.run(
                    Objects.requireNonNull(drivers.get(search.template().driver())), known)) {
                Committed committed = term.propose(command, Deadline.after(TIMEOUT))
                        .toCompletableFuture()
                        .get();
                if (committed.reply() instanceof Answer) {
                    LOG.info("found machine {} of host {}", command.identity().machine(), command.host());
                } else {
                    // A late call may still create the machine that is missing.
                    isTooEarly |= command.gone().isPresent();
                }
            }
            isDone = !isTooEarly;
        } catch (DriverException | ExecutionException e) {
            LOG.warn("cannot look for desktops of pool {}; trying again: {}", search.pool(), e.getMessage());
        } catch (InterruptedException e) {
            LOG.info("search for desktops of pool {} cancelled: this broker is no longer the primary", search.pool());
        } finally {
            finished(search, isDone);
        }
    }

    private synchronized void finished(DesktopSearch search, boolean isDone) {
        running = Optional.empty();
        if (isDone) {
            done.add(search);
        } else {
            failedAt.put(search, clock.nanoTime());
        }
    }
}
