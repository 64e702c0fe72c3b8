package io.usher.it.faults;

import io.usher.it.bench.EtcdCluster;
import io.usher.it.cluster.LinkState;
import java.util.Set;
import java.util.function.Consumer;

/** A fault of etcd's leader, which ends when another member leads. */
final class EtcdFault implements FaultInjection {

    /** The faults under which etcd is measured, too. */
    static final Set<FaultKind> KINDS =
            Set.of(FaultKind.NOTHING, FaultKind.KILL, FaultKind.STOP, FaultKind.PAUSE, FaultKind.PARTITION);

    private final EtcdCluster cluster;
    private final Consumer<String> inject;
    private final Consumer<String> repair;
    private String leader = "";

    private EtcdFault(EtcdCluster cluster, Consumer<String> inject, Consumer<String> repair) {
        this.cluster = cluster;
        this.inject = inject;
        this.repair = repair;
    }

    static FaultInjection of(FaultKind kind, EtcdCluster etcd) {
        return switch (kind) {
            case NOTHING -> new NoFault();
            case KILL -> new EtcdFault(etcd, member -> etcd.process(member).kill(), etcd::startMember);
            case STOP ->
                new EtcdFault(etcd, member -> etcd.process(member).stop(PrimaryFault.LIMIT), etcd::startMember);
            case PAUSE ->
                new EtcdFault(
                        etcd,
                        member -> etcd.process(member).pause(),
                        member -> etcd.process(member).resume());
            case PARTITION ->
                new EtcdFault(
                        etcd,
                        member -> etcd.setLinksOf(member, LinkState.SILENT),
                        member -> etcd.setLinksOf(member, LinkState.OPEN));
            default -> throw new IllegalArgumentException("etcd is not measured under the fault " + kind.id());
        };
    }

    @Override
    public void prepare() {
        leader = cluster.awaitLeader(any -> true);
    }

    @Override
    public void strike() {
        inject.accept(leader);
    }

    @Override
    public void awaitEnd() {
        cluster.awaitLeader(member -> !member.equals(leader));
    }

    @Override
    public void undo() {
        repair.accept(leader);
    }
}
