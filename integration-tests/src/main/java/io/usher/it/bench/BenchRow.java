package io.usher.it.bench;

import static io.usher.it.bench.BenchPlan.DEFAULT_IN_FLIGHT;

import io.usher.it.bench.BenchSample.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * One row of the benchmark's table: a kind of call to one system.
 *
 * @param inFlight concurrent calls
 * @param target connects for so many concurrent calls
 */
record BenchRow(Subject subject, int inFlight, Servers servers, IntFunction<Target> target) {

    /** The rows of a round. Those that are compared stand together: a machine's speed changes within a minute. */
    static List<BenchRow> all(UsherSite site, Peers peers) {
        Table rows = new Table();
        Optional<UsherSite> own = Optional.of(site);
        for (int inFlight : List.of(1, 64)) {
            rows.add(Subject.ETCD_PUT, inFlight, peers.etcd(), EtcdCluster::puts);
            rows.add(Subject.ASSIGNMENT, inFlight, own, UsherSite::assignments);
            rows.add(Subject.ASSIGNMENT_BESIDE, inFlight, peers.beside(), UsherSite::assignments);
        }
        rows.add(Subject.READ_BESIDE, DEFAULT_IN_FLIGHT, peers.beside(), UsherSite::reads);
        rows.add(Subject.READ, DEFAULT_IN_FLIGHT, own, UsherSite::reads);
        rows.add(Subject.ECHO, DEFAULT_IN_FLIGHT, own, UsherSite::echo);
        rows.add(Subject.ETCD_PUT, DEFAULT_IN_FLIGHT, peers.etcd(), EtcdCluster::puts);
        rows.add(Subject.ASSIGNMENT, DEFAULT_IN_FLIGHT, own, UsherSite::assignments);
        rows.add(Subject.ASSIGNMENT_BESIDE, DEFAULT_IN_FLIGHT, peers.beside(), UsherSite::assignments);
        rows.add(Subject.ASSIGNMENT_ON_A_STREAM, DEFAULT_IN_FLIGHT, own, StreamTarget::to);
        rows.add(Subject.POSTGRES, DEFAULT_IN_FLIGHT, peers.postgres(), (it, calls) -> PostgresBroker.single(it));
        rows.add(
                Subject.POSTGRES_BATCHED,
                DEFAULT_IN_FLIGHT,
                peers.postgres(),
                (it, calls) -> PostgresBroker.batched(it));
        rows.add(Subject.ETCD_PUT_AT_HALF_PEAK, DEFAULT_IN_FLIGHT, peers.etcd(), EtcdCluster::puts);
        rows.add(Subject.ASSIGNMENT_AT_HALF_PEAK, DEFAULT_IN_FLIGHT, own, UsherSite::assignments);
        return List.copyOf(rows.rows);
    }

    Target connect() {
        return target.apply(inFlight);
    }

    private static final class Table {

        private final List<BenchRow> rows = new ArrayList<>();

        /** Adds nothing for a system that does not run. */
        <S extends Servers> void add(Subject subject, int inFlight, Optional<S> system, Connector<S> connector) {
            system.ifPresent(servers ->
                    rows.add(new BenchRow(subject, inFlight, servers, calls -> connector.connect(servers, calls))));
        }
    }

    private interface Connector<S> {
        Target connect(S servers, int inFlight);
    }
}
