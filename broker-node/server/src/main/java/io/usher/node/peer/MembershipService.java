package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.node.founding.Founder;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.primary.JoiningBrokers.JoiningBroker;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.Peer;
import io.usher.node.replication.raft.Replication;
import io.usher.node.replication.storage.SiteOrigin;
import io.usher.proto.internal.v1.AskToJoinRequest;
import io.usher.proto.internal.v1.AskToJoinResponse;
import io.usher.proto.internal.v1.AskToJoinResponse.Verdict;
import io.usher.proto.internal.v1.CompareFoundersRequest;
import io.usher.proto.internal.v1.CompareFoundersResponse;
import io.usher.proto.internal.v1.MembershipServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Answers whether a broker may start or continue, and records those that wait to be added. */
public final class MembershipService extends MembershipServiceGrpc.MembershipServiceImplBase {

    private static final Duration TIME = Duration.ofSeconds(2);

    private final SiteId site;
    private final Replication replication;
    private final PeerChannels channels;
    private final JoiningBrokers joiningBrokers;
    private final LogComparison logs;

    /**
     * Answers for the site.
     *
     * @param met receives the peer address of a broker that has another log although its site has the same id
     */
    public MembershipService(
            SiteId site,
            Replication replication,
            PeerChannels channels,
            JoiningBrokers joiningBrokers,
            Consumer<String> met) {
        this.site = site;
        this.replication = replication;
        this.channels = channels;
        this.joiningBrokers = joiningBrokers;
        this.logs = new LogComparison(site, replication, met);
    }

    /** The founding comes too late: the site exists. */
    @Override
    public void compareFounders(CompareFoundersRequest request, StreamObserver<CompareFoundersResponse> observer) {
        Founder self = new Founder(
                site.value(),
                replication.control().self().value(),
                members(),
                origin(),
                "",
                replication.group(),
                true,
                Optional.empty());
        observer.onNext(CompareFoundersResponse.newBuilder()
                .setFounder(FounderMessages.toProto(self))
                .build());
        observer.onCompleted();
    }

    private List<String> members() {
        return replication.members().voters().stream()
                .map(voter -> voter.id().value())
                .toList();
    }

    @Override
    public void askToJoin(AskToJoinRequest request, StreamObserver<AskToJoinResponse> observer) {
        judge(request).whenComplete((answer, failure) -> PeerService.answer(observer, answer, failure));
    }

    private CompletionStage<AskToJoinResponse> judge(AskToJoinRequest request) {
        if (!request.getSite().equals(site.value())) {
            return judgeOfAnotherSite(request);
        }
        BrokerId id = new BrokerId(request.getId());
        return replication
                .read(
                        Freshness.STALE,
                        Deadline.after(TIME),
                        view -> new Known(
                                view.broker(id),
                                view.featureLevel(),
                                !view.brokers().isEmpty()))
                .thenCompose(found -> judge(request, id, found.value()));
    }

    /**
     * A broker without a log has asked the wrong site. A broker with a log may ask here because the address once
     * belonged to its own site: this site cannot say whether the broker still belongs there, nor where its members are.
     */
    private CompletionStage<AskToJoinResponse> judgeOfAnotherSite(AskToJoinRequest request) {
        return request.getFresh() || request.getWaits()
                ? refused("this is site " + site + ", expected site " + request.getSite()
                        + "; correct site.id, or the address of the site to join")
                : CompletableFuture.completedFuture(AskToJoinResponse.newBuilder()
                        .setVerdict(Verdict.VERDICT_WAIT)
                        .build());
    }

    /**
     * What the site knows of a broker, and the feature level that the broker has to support.
     *
     * @param hasWorked whether the site ever had a primary, which registers itself
     */
    private record Known(Optional<BrokerProfile> broker, FeatureLevel level, boolean hasWorked) {}

    private CompletionStage<AskToJoinResponse> judge(AskToJoinRequest request, BrokerId id, Known known) {
        // A single broker that was restored by mistake beside a working site refuses no other broker.
        if (known.hasWorked() && isOfTheSiteBefore(request)) {
            return refused(
                    Verdict.VERDICT_SUPERSEDED,
                    "site " + site + " was recovered or restored from a backup at revision "
                            + replication.appliedIndex() + "; broker " + id + " still has the log from before, which"
                            + " cannot be used with it. Move its storage directory elsewhere, and start it with an"
                            + " empty one and --join");
        }
        Optional<AskToJoinResponse> otherLog = logs.judge(request);
        if (otherLog.isPresent()) {
            return CompletableFuture.completedFuture(otherLog.get());
        }
        int highest = request.getHighestFeatureLevel();
        if (highest < known.level().value()) {
            return refused("broker " + id + ", version " + request.getVersion() + ", supports feature levels up to "
                    + highest + ", and site " + site + " is at " + known.level()
                    + "; install a version on it that is as new as those of the other brokers");
        }
        return judge(request, id, known.broker());
    }

    /** A broker of a later site than this one is the one that must stay. */
    private boolean isOfTheSiteBefore(AskToJoinRequest request) {
        return request.hasRevision()
                && !request.getOrigin().equals(origin())
                && SiteOrigin.isBefore(request.getRevision(), replication.appliedIndex());
    }

    private String origin() {
        return replication.origin().map(SiteOrigin::toString).orElse("");
    }

    private CompletionStage<AskToJoinResponse> judge(
            AskToJoinRequest request, BrokerId id, Optional<BrokerProfile> known) {
        if (known.isPresent() && !known.get().isMember()) {
            return refused("broker " + id + " was removed from site " + site + ", and its id cannot be reused; give"
                            + " the machine another broker.id and an empty storage directory, then add it")
                    .thenApply(answer -> answer.toBuilder()
                            .setRemoved(
                                    request.hasRevision() && request.getOrigin().equals(origin()))
                            .build());
        }
        if (known.isPresent() && request.getFresh()) {
            return refused("broker " + id + " belongs to site " + site + " but its storage directory is empty: it has"
                    + " lost its votes and the entries it acknowledged. Check that the right disk is mounted. If its"
                    + " data is lost, start it under another id, as with --broker-id " + id
                    + "-2 --join, and run 'usher broker replace " + id + " --with " + id + "-2'");
        }
        if (replication.members().find(id).isPresent()) {
            return answer(Verdict.VERDICT_MEMBER);
        }
        if (request.getWaits() && replication.leading()) {
            joiningBrokers.heard(new JoiningBroker(
                    new Peer(id, request.getRaftAddress(), request.getPeerAddress()),
                    request.getApiAddress(),
                    request.getVersion(),
                    new FeatureLevel(request.getHighestFeatureLevel())));
        }
        if (!replication.leading()) {
            return request.getPassedOn() ? answer(Verdict.VERDICT_WAIT) : forward(request);
        }
        return request.getWaits() || request.getFresh() ? answer(Verdict.VERDICT_WAIT) : refuseOtherSite(id);
    }

    /**
     * Refuses a broker that believes it is a member, is not, and is unknown to the state: it was removed before it
     * could register. Only a confirmed primary may decide so; on any other broker the addition may not have been
     * applied yet.
     */
    private CompletionStage<AskToJoinResponse> refuseOtherSite(BrokerId id) {
        return replication
                .read(Freshness.LINEARIZABLE, Deadline.after(TIME), view -> view.broker(id))
                .thenCompose(found -> found.value().isPresent()
                                || replication.members().find(id).isPresent()
                        ? answer(Verdict.VERDICT_WAIT)
                        : refused("broker " + id + " has a log of site " + site + " but is not one of its brokers:"
                                + " it was removed soon after it had been added. To add it again, give it an empty"
                                + " storage directory, start it with --join, and add it"));
    }

    /** The primary has the latest state, and adds the broker. */
    private CompletionStage<AskToJoinResponse> forward(AskToJoinRequest request) {
        Optional<Peer> primary = replication.otherPrimary();
        return primary.isEmpty()
                ? answer(Verdict.VERDICT_WAIT)
                : JoinLink.ask(
                        channels.channel(primary.get()),
                        request.toBuilder().setPassedOn(true).build(),
                        TIME);
    }

    private CompletionStage<AskToJoinResponse> answer(Verdict verdict) {
        return CompletableFuture.completedFuture(AskToJoinResponse.newBuilder()
                .setVerdict(verdict)
                .setOrigin(origin())
                .setGroup(replication.group())
                .addAllMembers(members())
                .addAllPeerAddresses(replication.members().all().stream()
                        .map(Peer::peerAddress)
                        .toList())
                .build());
    }

    private static CompletionStage<AskToJoinResponse> refused(String reason) {
        return refused(Verdict.VERDICT_REFUSED, reason);
    }

    private static CompletionStage<AskToJoinResponse> refused(Verdict verdict, String reason) {
        return CompletableFuture.completedFuture(AskToJoinResponse.newBuilder()
                .setVerdict(verdict)
                .setReason(reason)
                .build());
    }
}
