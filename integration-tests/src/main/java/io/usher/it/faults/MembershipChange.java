package io.usher.it.faults;

import io.usher.it.bench.UsherSite;
import io.usher.it.cluster.Membership;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.proto.v1.BrokerStatus.Role;
import java.util.Optional;

/**
 * Gives a fourth broker a vote, or removes it. The broker has started and waits when the trial begins, as on a machine
 * of its own.
 */
final class MembershipChange implements FaultInjection {

    private final TestCluster cluster;
    private final Membership membership;
    private final boolean adds;
    private Optional<ServerProcess> joiner = Optional.empty();

    private MembershipChange(UsherSite site, boolean adds) {
        this.cluster = site.cluster();
        this.membership = cluster.membership();
        this.adds = adds;
    }

    static FaultInjection addition(UsherSite site) {
        return new MembershipChange(site, true);
    }

    static FaultInjection removal(UsherSite site) {
        return new MembershipChange(site, false);
    }

    @Override
    public void prepare() {
        ServerProcess primary = cluster.awaitPrimary();
        // An id is never used again.
        ServerProcess fresh = cluster.startJoiningBroker("n" + System.nanoTime(), primary);
        joiner = Optional.of(fresh);
        Waiting.until(
                fresh + " to wait for its vote",
                PrimaryFault.LIMIT,
                () -> cluster.statusOf(fresh).getRole() == Role.ROLE_STANDBY);
        if (!adds) {
            membership.add(primary, fresh);
        }
    }

    @Override
    public void strike() {
        if (adds) {
            membership.add(cluster.awaitPrimary(), joiner.orElseThrow());
        } else {
            remove();
        }
    }

    private void remove() {
        membership.remove(cluster.awaitPrimary(), joiner.orElseThrow());
    }

    @Override
    public void awaitEnd() {
        if (!adds) {
            joiner.orElseThrow().awaitEnd(PrimaryFault.LIMIT);
        }
    }

    @Override
    public void undo() {
        ServerProcess fresh = joiner.orElseThrow();
        if (adds) {
            remove();
            fresh.awaitEnd(PrimaryFault.LIMIT);
        }
        cluster.forget(fresh);
    }
}
