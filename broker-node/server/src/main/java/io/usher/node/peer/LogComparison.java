package io.usher.node.peer;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Peer;
import io.usher.node.replication.raft.Replication;
import io.usher.node.replication.storage.SiteOrigin;
import io.usher.proto.internal.v1.AskToJoinRequest;
import io.usher.proto.internal.v1.AskToJoinResponse;
import io.usher.proto.internal.v1.AskToJoinResponse.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Handles a broker whose log differs from that of this site although both sites have the same id: one of the two was
 * created again, or runs from an old disk. Such a broker must not serve beside this site if this site lists it as a
 * member, and must not start while this site is running. Thread-safe.
 */
final class LogComparison {

    private final SiteId site;
    private final Replication replication;
    private final Consumer<String> met;

    /** @param met receives the peer address of a broker with another log, so that it can be asked in turn */
    LogComparison(SiteId site, Replication replication, Consumer<String> met) {
        this.site = site;
        this.replication = replication;
        this.met = met;
    }

    /** The refusal for such a broker; empty for all others. */
    Optional<AskToJoinResponse> judge(AskToJoinRequest other) {
        if (!hasOtherLog(other)) {
            return Optional.empty();
        }
        met.accept(other.getPeerAddress());
        AskToJoinResponse.Builder answer =
                AskToJoinResponse.newBuilder().setGroup(replication.group()).addAllMembers(members());
        return Optional.of(
                mustGiveWay(other)
                        ? answer.setVerdict(Verdict.VERDICT_OTHER_LOG)
                                .setReason(reason(other))
                                .build()
                        : answer.setVerdict(Verdict.VERDICT_WAIT).build());
    }

    /** Sites that succeed each other by recovery or from a backup are told apart by their revisions. */
    private boolean hasOtherLog(AskToJoinRequest other) {
        long own = replication.appliedIndex();
        return other.hasRevision()
                && !other.getGroup().isEmpty()
                && !other.getGroup().equals(replication.group())
                && !SiteOrigin.isBefore(other.getRevision(), own)
                && !SiteOrigin.isBefore(own, other.getRevision());
    }

    private boolean mustGiveWay(AskToJoinRequest other) {
        boolean isMissedHere =
                replication.members().find(new BrokerId(other.getId())).isPresent();
        boolean missesThis =
                other.getMembersList().contains(replication.control().self().value());
        if (replication.primary().isEmpty() || !(isMissedHere || missesThis)) {
            return false;
        }
        return other.getBegins() || (isMissedHere && (!missesThis || !other.getLed() || isShorter(other)));
    }

    /**
     * Both sites are running and each lists the other's broker. Only lost disks cause this, and one site has to stop.
     */
    private boolean isShorter(AskToJoinRequest other) {
        long own = replication.appliedIndex();
        return other.getRevision() < own
                || (other.getRevision() == own && other.getGroup().compareTo(replication.group()) < 0);
    }

    private List<String> members() {
        return replication.members().voters().stream()
                .map(Peer::id)
                .map(BrokerId::value)
                .toList();
    }

    private String reason(AskToJoinRequest other) {
        return "the log of broker " + other.getId() + " differs from that of site " + site + ", which the brokers "
                + members() + " serve: one of the two was created again, or runs from an old disk. Two sites with the"
                + " same id must not run side by side. If this is the intended site, move the storage directory of "
                + other.getId() + " elsewhere, start that broker with an empty one, an unused id and --join, and run"
                + " 'usher broker replace'; if not, stop the brokers of this site first";
    }
}
