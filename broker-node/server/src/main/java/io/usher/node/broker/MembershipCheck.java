package io.usher.node.broker;

import io.usher.node.condition.Problem;
import io.usher.node.peer.JoinLink;
import io.usher.node.peer.JoinLink.Progress;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import io.usher.node.replication.ReplicaStatus.PeerContact;
import io.usher.node.replication.raft.Replication;
import io.usher.node.replication.storage.SiteOrigin;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether this broker still belongs to its site. A broker that waits to be added announces itself periodically.
 * A member asks the other brokers whether it was removed or has a different log, more often while it has no primary,
 * and ends if so. Thread-safe.
 */
final class MembershipCheck {

    /** Ticks without a primary after which the other brokers are asked. */
    private static final int MAX_TICKS_WITHOUT_PRIMARY = 4;

    /** Ticks after which they are asked although there is a primary: it may lead a log that the site has abandoned. */
    private static final int DEFAULT_TICKS = 15;

    private static final Logger LOG = LoggerFactory.getLogger(MembershipCheck.class);

    private final SiteInquiry site;
    private final FatalErrorHandler halt;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile boolean hasMetAnother;
    private int ticksWithoutPrimary;
    private int ticks;

    /**
     * @param doubtful whether other brokers have reported that this one has no vote: it may have been removed, and asks
     *     at once
     */
    MembershipCheck(SiteInquiry site, FatalErrorHandler halt, boolean doubtful) {
        this.site = site;
        this.halt = halt;
        this.ticksWithoutPrimary = doubtful ? MAX_TICKS_WITHOUT_PRIMARY : 0;
    }

    /**
     * Another broker serves a different log under the same site id at this address. It is asked which of the two logs
     * stays.
     */
    void met(String peerAddress) {
        site.met(peerAddress);
        hasMetAnother = true;
    }

    /** Checks once, unless the previous check is still running. */
    void tick(Replication replication) {
        GroupMembers members = replication.members();
        boolean waits = replication.waits();
        boolean isLed = replication.primary().isPresent();
        ticksWithoutPrimary = isLed ? 0 : ticksWithoutPrimary + 1;
        boolean isLost = waits || ticksWithoutPrimary >= MAX_TICKS_WITHOUT_PRIMARY;
        ticks++;
        boolean isDue = isLost || hasMetAnother || ticks % DEFAULT_TICKS == 0 || misses(replication);
        if (isDue && busy.compareAndSet(false, true)) {
            hasMetAnother = false;
            JoinLink.OwnLog log = new JoinLink.OwnLog(
                    replication.origin().map(SiteOrigin::toString).orElse(""),
                    replication.appliedIndex(),
                    replication.group());
            Progress progress = waits ? Progress.WAITS : isLed ? Progress.LED : Progress.ALONE;
            List<String> ids =
                    members.all().stream().map(Peer::id).map(id -> id.value()).toList();
            List<CompletableFuture<Optional<String>>> asked = site.ask(
                    site.known(members),
                    new JoinLink.Standing(progress, ids, Optional.of(log)),
                    word -> isLost || word.isSuperseded() || word.isRemoved() ? word.refusal() : Optional.empty());
            CompletionStage<Void> all = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
            all.whenComplete((done, failure) -> {
                busy.set(false);
                asked.stream()
                        .flatMap(answer -> answer.join().stream())
                        .findFirst()
                        .ifPresent(halt::notOfTheSite);
            });
        }
    }

    /** A silent broker may have returned with a different log, and must learn of this one before it does much. */
    private static boolean misses(Replication replication) {
        try {
            return missesAny(replication);
        } catch (IOException e) {
            LOG.debug("replication has ended", e);
            return false;
        }
    }

    /** Warnings about other sites with the same id. */
    List<Problem> otherSites() {
        return site.otherSites();
    }

    /** What must be corrected before this waiting broker can be added. */
    Problem whyItWaits(Replication replication) {
        return site.whyNobodyAnswers(replication.members())
                .map(why -> new Problem(
                        "this broker is waiting to be added, and cannot reach any broker of the site: " + why, ""))
                .orElse(new Problem(
                        "this broker is waiting to be added",
                        "run 'usher broker add " + replication.control().self() + "' on a broker of the site"));
    }

    /** Whether this broker leads and has not heard another one of the group for a while. */
    private static boolean missesAny(Replication replication) throws IOException {
        return replication.leading() && replication.contacts().stream().anyMatch(PeerContact::isSilent);
    }
}
