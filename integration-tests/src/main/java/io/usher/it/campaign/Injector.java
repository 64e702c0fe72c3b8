package io.usher.it.campaign;

import io.usher.it.cluster.LinkState;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.history.Violation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Carries out the steps of a round. One thread at a time. */
final class Injector {
    /** Longer than a round, so that the check of leases never mistakes a shifted log time for a real one. */
    private static final List<Duration> CLOCK_OFFSETS = List.of(
            Duration.ofMinutes(30),
            Duration.ofMinutes(-30),
            Duration.ofDays(1),
            Duration.ofDays(-1),
            Duration.ofDays(400),
            Duration.ofDays(-400));

    /** Long enough for a broker that does not sync to acknowledge some more writes. */
    private static final Duration LAST_WRITES = Duration.ofMillis(500);

    private final LoadedSite site;
    private final TestCluster cluster;
    private final Replacement replacement;
    private final Consumer<Violation> violations;

    Injector(LoadedSite site, Consumer<Violation> violations) {
        this.site = site;
        this.cluster = site.cluster();
        this.replacement = new Replacement(site);
        this.violations = violations;
    }

    /** Injects the faults of a step and ends them. The site may not have recovered yet. */
    void play(Step step, ServerProcess victim) {
        Runnable end = inject(step.fault(), victim, step);
        if (step.fault().overlaps()) {
            LoadedSite.hold(step.hold());
        }
        int tolerated = (cluster.brokers().size() - 1) / 2;
        List<Runnable> endOthers = new ArrayList<>();
        if (step.second().isPresent()) {
            // A harsh step takes the majority from a site of any size.
            for (ServerProcess other : nextVictims(victim, step.isHarsh() ? tolerated : 1)) {
                endOthers.add(inject(step.second().get(), other, step));
            }
            LoadedSite.hold(step.hold().dividedBy(2));
        }
        boolean mustServe = step.second().isEmpty() ? step.isHarsh() : endOthers.size() < tolerated;
        if (mustServe && step.fault().overlaps() && !step.has(Fault.BAD_LINK)) {
            // A healthy majority whose members reach each other must serve.
            site.awaitWork();
        }
        end.run();
        endOthers.forEach(Runnable::run);
    }

    /** Begins with the primary among the others, if they have one. */
    private List<ServerProcess> nextVictims(ServerProcess first, int count) {
        List<String> primaries = cluster.statuses().values().stream()
                .map(status -> status.getPrimary())
                .toList();
        return site.others(first).stream()
                .sorted(Comparator.comparing(other -> !primaries.contains(other.id())))
                .limit(count)
                .toList();
    }

    /** Returns what ends the fault. */
    private Runnable inject(Fault fault, ServerProcess victim, Step step) {
        return switch (fault) {
            case KILL -> {
                site.kill(victim);
                yield () -> site.start(victim);
            }
            case PAUSE -> {
                victim.pause();
                yield victim::resume;
            }
            case PARTITION -> {
                cluster.setLinksOf(victim, step.oneOf(List.of(LinkState.SILENT, LinkState.CUT)));
                yield step.isHarsh() ? cluster::healForNewConnections : cluster::heal;
            }
            case BAD_LINK -> spoilLinks(victim, step);
            case CLOCK_JUMP -> shiftClock(victim, step);
            case POWER_CUT -> {
                site.cutPower(victim);
                yield () -> site.start(victim);
            }
            case IO_ERRORS -> failDisk(victim);
            case SLOW_DISK -> new DegradedDisks(site).slowDown(victim);
            case HANGING_DISK -> new DegradedDisks(site).hang(victim, violations);
            case BLACKOUT -> blackOut();
            case ROLLBACK -> rollBack(victim, step);
            case REPLACEMENT -> replacement.replace(victim, step);
            case RIVAL_CANDIDATES -> {
                new RivalCandidates(site, victim).ask().ifPresent(violations);
                yield cluster::heal;
            }
        };
    }

    private Runnable spoilLinks(ServerProcess victim, Step step) {
        List<ServerProcess> others = site.others(victim);
        List<Runnable> forms = List.of(
                () -> cluster.setLinksOf(victim, LinkState.NO_REPLIES),
                () -> cluster.setLinksOf(victim, LinkState.delayedBy(Duration.ofMillis(300))),
                () -> others.forEach(other -> cluster.setLink(other, victim, LinkState.SILENT)),
                () -> others.forEach(other -> cluster.setLink(victim, other, LinkState.SILENT)),
                () -> {
                    cluster.setLink(victim, others.get(0), LinkState.SILENT);
                    cluster.setLink(others.get(0), victim, LinkState.SILENT);
                });
        step.oneOf(forms).run();
        return cluster::heal;
    }

    private Runnable shiftClock(ServerProcess victim, Step step) {
        victim.shiftClock(step.oneOf(CLOCK_OFFSETS));
        if (step.isHarsh()) {
            site.kill(victim);
            site.start(victim);
            site.await("an answer of " + victim, () -> cluster.statuses().containsKey(victim.id()));
        }
        return () -> victim.shiftClock(Duration.ZERO);
    }

    /** A broker that ignores the errors goes on for a moment, and then has a gap in its log. */
    private Runnable failDisk(ServerProcess victim) {
        site.allowToStop(victim);
        cluster.disk(victim).failWrites();
        return () -> {
            cluster.disk(victim).acceptWrites();
            LoadedSite.hold(LAST_WRITES);
            site.cutPower(victim);
            site.start(victim);
        };
    }

    /** The disks go first, so that no broker has time to sync what another has lost. */
    private Runnable blackOut() {
        List<ServerProcess> all = cluster.brokers();
        all.forEach(site::allowToStop);
        all.parallelStream().forEach(broker -> cluster.disk(broker).failWrites());
        LoadedSite.hold(LAST_WRITES);
        all.forEach(site::kill);
        all.forEach(site::cutPower);
        return () -> all.forEach(site::start);
    }

    /**
     * Raft assumes that a member keeps what it has synced. One that does not may have been part of the majority for an
     * entry or an election, and could now help the minority to overrule that. So it returns only when all others agree
     * on a primary and hold all it ever acknowledged, and nothing else fails until it has caught up.
     */
    private Runnable rollBack(ServerProcess victim, Step step) {
        Path copy = victim.folder().resolve("earlier.img");
        cluster.disk(victim).copyTo(copy);
        LoadedSite.hold(step.hold());
        site.awaitWork();
        site.kill(victim);
        site.awaitWork();
        site.awaitAgreement(site.others(victim));
        cluster.disk(victim).replaceWith(copy);
        return () -> site.start(victim);
    }
}
