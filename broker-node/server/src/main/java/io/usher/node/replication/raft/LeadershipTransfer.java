package io.usher.node.replication.raft;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.replication.GroupChangeException;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;

/** Transfers the leadership from this broker to another one. Thread-safe. */
final class LeadershipTransfer {

    /** Normal lag of a secondary under full load; it catches up before it stands for election. */
    private static final long MAX_ENTRIES_BEHIND = 2_000;

    /** An election that began with a transfer may take this many times the timeout. */
    private static final int ELECTIONS = 3;

    private static final Executor LATER = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

    private final BrokerId self;
    private final Contacts contacts;
    private final Transfer transfer;
    private final Supplier<Optional<BrokerId>> primary;
    private final Duration timeout;

    /** The last contacts with the other brokers, and their progress. */
    interface Contacts {
        List<PeerContact> read() throws IOException;
    }

    /** Submits a transfer to Ratis. */
    interface Transfer {
        CompletableFuture<RaftClientReply> start(BrokerId to, Duration limit) throws IOException;
    }

    /**
     * @param primary current primary as far as this broker knows
     * @param timeout how long commands may have to wait before the transfer is given up; a working secondary answers
     *     within it
     */
    LeadershipTransfer(
            BrokerId self,
            Contacts contacts,
            Transfer transfer,
            Supplier<Optional<BrokerId>> primary,
            Duration timeout) {
        this.self = self;
        this.contacts = contacts;
        this.transfer = transfer;
        this.primary = primary;
        this.timeout = timeout;
    }

    /** @param committed index of the last entry that is committed */
    void check(BrokerId to, long committed) {
        if (self.equals(to)) {
            return;
        }
        PeerContact contact = read().stream()
                .filter(peer -> peer.peer().id().equals(to))
                .findFirst()
                .orElseThrow(() -> new GroupChangeException("broker " + to + " is not a member of the group"));
        Duration silence = contact.lastContact()
                .orElseThrow(() -> new GroupChangeException("broker " + to + " has never answered"));
        if (silence.compareTo(timeout) > 0) {
            throw new GroupChangeException("broker " + to + " has not answered for " + silence.toMillis() + " ms");
        }
        long behind = committed - contact.committed().orElse(0);
        if (behind > MAX_ENTRIES_BEHIND) {
            throw new GroupChangeException(
                    "broker " + to + " is " + behind + " entries behind; wait until it has caught up");
        }
    }

    /** The member that answers, has a vote and has the most of the log; among equals the first by id. */
    Optional<BrokerId> successor(List<PeerContact> others, GroupMembers members) {
        List<PeerContact> answering = others.stream()
                .filter(contact -> !members.isStandby(contact.peer().id()))
                .filter(contact -> contact.lastContact().isPresent()
                        && contact.lastContact().get().compareTo(timeout) <= 0)
                .toList();
        // Without a majority of their own, the others could neither elect one of them nor commit anything.
        if (answering.size() <= members.voters().size() / 2) {
            return Optional.empty();
        }
        return answering.stream()
                .max(Comparator.comparingLong(
                                (PeerContact contact) -> contact.committed().orElse(0))
                        .thenComparing(contact -> contact.peer().id(), Comparator.reverseOrder()))
                .map(contact -> contact.peer().id());
    }

    /**
     * Transfers the leadership.
     *
     * @return completes when the other broker leads, or exceptionally with {@link GroupChangeException} that names the
     *     primary
     */
    CompletionStage<Void> start(BrokerId to) {
        try {
            return transfer.start(to, timeout)
                    .handle((reply, failure) -> Optional.ofNullable(failure == null ? reply.getException() : failure))
                    .thenCompose(failure -> failure.isEmpty()
                            ? CompletableFuture.completedFuture(null)
                            : settled(to, failure.get(), System.nanoTime()));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(
                    new GroupChangeException("leadership could not be transferred: " + e.getMessage(), e));
        }
    }

    /**
     * Ratis gives up when its time is over, even if the other broker has been asked to stand and is being elected at
     * that moment. The result is the primary at the end of that election.
     */
    private CompletionStage<Void> settled(BrokerId to, Throwable failure, long since) {
        Optional<BrokerId> leads = primary.get();
        if (leads.equals(Optional.of(to))) {
            return CompletableFuture.completedFuture(null);
        }
        boolean isOpen = leads.isEmpty() || leads.get().equals(self);
        if (isOpen
                && System.nanoTime() - since < timeout.multipliedBy(ELECTIONS).toNanos()) {
            return CompletableFuture.runAsync(() -> {}, LATER).thenCompose(waited -> settled(to, failure, since));
        }
        String now = leads.map(other -> "broker " + other + " leads").orElse("there is no primary yet");
        return CompletableFuture.failedFuture(
                new GroupChangeException("broker " + to + " did not take over, " + now, failure));
    }

    private List<PeerContact> read() {
        try {
            return contacts.read();
        } catch (IOException e) {
            throw new GroupChangeException("this broker cannot read the state of the others: " + e.getMessage(), e);
        }
    }
}
