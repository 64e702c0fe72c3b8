package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.FaultHandler;
import io.usher.node.replication.GroupMembers;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers the leadership when the disk of this broker hangs, or ends the process. Thread-safe. */
final class DiskStallHandler implements DiskWatch.Remedy {

    private static final Logger LOG = LoggerFactory.getLogger(DiskStallHandler.class);

    private final LeadershipTransfer handOver;
    private final LeadershipTransfer.Contacts contacts;
    private final Supplier<GroupMembers> members;
    private final FaultHandler faults;

    DiskStallHandler(
            LeadershipTransfer handOver,
            LeadershipTransfer.Contacts contacts,
            Supplier<GroupMembers> members,
            FaultHandler faults) {
        this.handOver = handOver;
        this.contacts = contacts;
        this.members = members;
        this.faults = faults;
    }

    @Override
    public boolean othersAreThere() {
        try {
            return successor().isPresent();
        } catch (IOException e) {
            LOG.warn("cannot read the state of the other brokers", e);
            return false;
        }
    }

    @Override
    public void handOver() {
        try {
            successor().ifPresent(successor -> {
                LOG.warn("transferring leadership to broker={}, because the disk hangs", successor);
                handOver.start(successor).whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.warn("broker={} has not taken over yet", successor, failure);
                    }
                });
            });
        } catch (IOException e) {
            LOG.warn("cannot transfer the leadership", e);
        }
    }

    @Override
    public void halt(String why) {
        faults.halt(why, new IOException("the disk hangs"));
    }

    private Optional<BrokerId> successor() throws IOException {
        return handOver.successor(contacts.read(), members.get());
    }
}
