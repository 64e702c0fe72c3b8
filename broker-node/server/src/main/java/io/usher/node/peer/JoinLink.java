package io.usher.node.peer;

import io.grpc.Channel;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.node.replication.Peer;
import io.usher.proto.internal.v1.AskToJoinRequest;
import io.usher.proto.internal.v1.AskToJoinResponse;
import io.usher.proto.internal.v1.AskToJoinResponse.Verdict;
import io.usher.proto.internal.v1.MembershipServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks the brokers of the site whether this broker may start or continue. Thread-safe. */
public final class JoinLink {

    private final PeerChannels channels;
    private final AskToJoinRequest self;

    /**
     * Asks on behalf of one broker.
     *
     * @param apiAddress where its API is reached, host:port
     */
    public JoinLink(PeerChannels channels, SiteId site, Peer self, String apiAddress, String version) {
        this.channels = channels;
        this.self = AskToJoinRequest.newBuilder()
                .setSite(site.value())
                .setId(self.id().value())
                .setRaftAddress(self.raftAddress())
                .setPeerAddress(self.peerAddress())
                .setApiAddress(apiAddress)
                .setVersion(version)
                .setHighestFeatureLevel(FeatureLevel.highest().value())
                .build();
    }

    /**
     * Asks one broker of the site.
     *
     * @param peerAddress where it serves other brokers, host:port
     * @return completes exceptionally when there is no answer
     */
    public CompletionStage<Word> ask(String peerAddress, Standing standing, Duration limit) {
        AskToJoinRequest.Builder request = self.toBuilder()
                .setFresh(standing.log().isEmpty())
                .setWaits(standing.progress() == Progress.WAITS)
                .setBegins(standing.progress() == Progress.BEGINS)
                .setLed(standing.progress() == Progress.LED)
                .addAllMembers(standing.members());
        standing.log()
                .ifPresent(log -> request.setOrigin(log.origin())
                        .setRevision(log.revision())
                        .setGroup(log.group()));
        return ask(channels.channel(peerAddress), request.build(), limit)
                .thenApply(answer -> new Word(
                        Optional.of(answer.getReason()).filter(reason -> isRefusal(answer.getVerdict())),
                        answer.getVerdict() == Verdict.VERDICT_WAIT,
                        answer.getVerdict() == Verdict.VERDICT_SUPERSEDED
                                || answer.getVerdict() == Verdict.VERDICT_OTHER_LOG,
                        answer.getRemoved(),
                        new Site(
                                Optional.of(answer.getOrigin()).filter(text -> !text.isEmpty()),
                                Optional.of(answer.getGroup()).filter(text -> !text.isEmpty()),
                                answer.getMembersList(),
                                answer.getPeerAddressesList())));
    }

    private static boolean isRefusal(Verdict verdict) {
        return verdict == Verdict.VERDICT_REFUSED
                || verdict == Verdict.VERDICT_SUPERSEDED
                || verdict == Verdict.VERDICT_OTHER_LOG;
    }

    /**
     * The state of the broker that asks.
     *
     * @param members ids of the brokers that it takes for those of the site
     * @param log empty when its storage directory is
     */
    public record Standing(Progress progress, List<String> members, Optional<OwnLog> log) {

        /** The standing of a broker whose storage directory is empty. */
        public static final Standing FRESH = new Standing(Progress.BEGINS, List.of(), Optional.empty());

        public Standing {
            members = List.copyOf(members);
        }
    }

    /** How far a broker has come. */
    public enum Progress {
        /** It has not served yet. */
        BEGINS,
        /** It waits to be added. */
        WAITS,
        /** It runs and knows no primary. */
        ALONE,
        /** It runs and knows a primary. */
        LED
    }

    /**
     * The log of this broker.
     *
     * @param origin the backup that its site was founded from, in the words of its brokers; empty for none
     * @param revision how far it is, about
     * @param group id of its Raft group; empty before that is agreed on
     */
    public record OwnLog(String origin, long revision, String group) {}

    /**
     * The answer of the site.
     *
     * @param refusal why this broker must not start or continue; empty when it may
     * @param isOtherSite whether it may start and is none of the site's brokers
     * @param isSuperseded whether the refusal is because the site has another log: the site was founded anew, or this
     *     broker was
     * @param isRemoved whether the refusal is because this broker was removed from the site that its log is of
     */
    public record Word(
            Optional<String> refusal, boolean isOtherSite, boolean isSuperseded, boolean isRemoved, Site site) {

        /** The same answer to a broker that has another log than the site. */
        public Word refused(String why) {
            return new Word(Optional.of(why), false, true, false, site);
        }
    }

    /**
     * The site as its brokers describe it; empty in a refusal.
     *
     * @param origin the backup that it was founded from, in the words of its brokers
     * @param group id of its Raft group
     * @param members ids of its brokers
     * @param peerAddresses where they serve each other, host:port
     */
    public record Site(
            Optional<String> origin, Optional<String> group, List<String> members, List<String> peerAddresses) {

        public Site {
            members = List.copyOf(members);
            peerAddresses = List.copyOf(peerAddresses);
        }
    }

    static CompletionStage<AskToJoinResponse> ask(Channel channel, AskToJoinRequest request, Duration limit) {
        return GrpcPeerLink.stage(MembershipServiceGrpc.newFutureStub(channel)
                .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
                .askToJoin(request));
    }
}
