package io.usher.it.faults;

import io.usher.it.bench.UsherSite;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A fault of the primary, which ends when another broker is the primary. */
final class PrimaryFault implements FaultInjection {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final BiConsumer<TestCluster, ServerProcess> harm;
    private final BiConsumer<TestCluster, ServerProcess> remedy;
    private Optional<ServerProcess> struck = Optional.empty();

    private PrimaryFault(
            UsherSite site,
            BiConsumer<TestCluster, ServerProcess> harm,
            BiConsumer<TestCluster, ServerProcess> remedy) {
        this.cluster = site.cluster();
        this.harm = harm;
        this.remedy = remedy;
    }

    /** SIGKILL. */
    static FaultInjection kill(UsherSite site) {
        return new PrimaryFault(site, (cluster, primary) -> primary.kill(), (cluster, killed) -> killed.start());
    }

    /** SIGTERM. */
    static FaultInjection stop(UsherSite site) {
        return new PrimaryFault(site, (cluster, primary) -> primary.stop(), (cluster, stopped) -> stopped.start());
    }

    /** SIGSTOP. */
    static FaultInjection pause(UsherSite site) {
        return new PrimaryFault(site, (cluster, primary) -> primary.pause(), (cluster, paused) -> paused.resume());
    }

    /** Isolates the primary from the other brokers; clients reach all of them. */
    static FaultInjection cutOff(UsherSite site) {
        return new PrimaryFault(site, TestCluster::cutOff, (cluster, alone) -> cluster.heal());
    }

    /** Freezes the disk of the primary, so that writes block. */
    static FaultInjection freezeDisk(UsherSite site) {
        return new PrimaryFault(site, TestCluster::freezeDiskOf, (cluster, frozen) -> {
            cluster.thawDiskOf(frozen);
            startIfEnded(frozen);
        });
    }

    /** A supervisor would restart it, too. */
    static void startIfEnded(ServerProcess broker) {
        if (broker.pid().isEmpty()) {
            broker.start();
        }
    }

    /** Waits until another broker is the primary. */
    static void awaitAnother(TestCluster cluster, ServerProcess before) {
        Waiting.until("another primary than " + before, LIMIT, () -> cluster.awaitPrimary() != before);
    }

    @Override
    public void prepare() {
        struck = Optional.of(cluster.awaitPrimary());
    }

    @Override
    public void strike() {
        harm.accept(cluster, struck.orElseThrow());
    }

    @Override
    public void awaitEnd() {
        awaitAnother(cluster, struck.orElseThrow());
    }

    @Override
    public void undo() {
        remedy.accept(cluster, struck.orElseThrow());
    }
}
