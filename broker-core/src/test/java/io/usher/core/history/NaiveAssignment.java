package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.command.RefusalReason;
import io.usher.core.history.NaivePlacement.Found;
import io.usher.core.model.LogTime;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.StateImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An assignment as "Behaviour of an assignment" of the design tells it, step by step, on the image alone. */
final class NaiveAssignment {

    private NaiveAssignment() {}

    /** What has to come of it. */
    sealed interface Expected {}

    record Refused(RefusalReason reason) implements Expected {}

    record Existing(Session session, DecisionRule rule) implements Expected {}

    /** A place in the queue for so long. */
    record Waiting(Duration time) implements Expected {}

    /** A new session on the host. */
    record Placed(HostId host) implements Expected {}

    /** A new session on the host that belongs to the user or the device. */
    record AtOwnHost(HostId host) implements Expected {}

    static Expected of(StateImage image, AssignSession command, LogTime now) {
        Optional<Resource> resource = image.resources().stream()
                .filter(found -> found.id().equals(command.resource()))
                .findFirst();
        if (resource.isEmpty() || NaiveAccess.state(image, resource.get()) == ResourceState.DISABLED) {
            return new Refused(RefusalReason.RESOURCE_NOT_FOUND);
        }
        if (NaiveAccess.state(image, resource.get()) == ResourceState.MAINTENANCE) {
            return new Refused(RefusalReason.RESOURCE_IN_MAINTENANCE);
        }
        Optional<String> word = NaiveAccess.lastWord(image, resource.get(), command, now.epochMillis());
        if (word.filter(said -> said.endsWith("DENY")).isPresent()) {
            return new Refused(RefusalReason.ACCESS_DENIED);
        }
        if (!command.blockedTransfers().containsAll(NaiveAccess.blocked(image, resource.get()))) {
            return new Refused(RefusalReason.BROWSER_REQUIRED);
        }
        if (command.returnTo().isPresent()) {
            return returning(image, command, resource.get(), now);
        }
        Optional<Session> existing = existing(image, command, resource.get(), now);
        return existing.isPresent()
                ? again(image, command, existing.get(), resource.get(), now)
                : placeOrShare(image, command, resource.get(), now);
    }

    private static Expected returning(StateImage image, AssignSession command, Resource resource, LogTime now) {
        Optional<Session> named = NaiveLaunches.named(image, command, resource);
        if (named.isEmpty()) {
            return new Refused(RefusalReason.SESSION_NOT_FOUND);
        }
        return isBack(image, named.get())
                ? again(image, command, named.get(), resource, now)
                : new Refused(RefusalReason.HOST_IS_LOST);
    }

    private static Expected placeOrShare(StateImage image, AssignSession command, Resource resource, LogTime now) {
        if (isForNobody(image, command) && isOutOfSight(image, command.user(), resource)) {
            return new Refused(RefusalReason.HOST_IS_LOST);
        }
        if (NaiveBindings.isNameless(image, command, resource)) {
            return new Refused(RefusalReason.CLIENT_NAME_MISSING);
        }
        Expected placed = place(image, command, resource);
        Optional<Session> fallback = NaiveLaunches.fallback(image, command, resource);
        return placed instanceof Placed || placed instanceof AtOwnHost || fallback.isEmpty()
                ? placed
                : again(image, command, fallback.get(), resource, now);
    }

    private static Expected again(
            StateImage image, AssignSession command, Session session, Resource resource, LogTime now) {
        if (session.isLoggingOff()) {
            return new Refused(RefusalReason.SESSION_ENDING);
        }
        if (isLockedIn(image, session)) {
            return new Refused(RefusalReason.HOST_DISABLED);
        }
        if (Transition.host(image, session.host())
                .flatMap(Host::power)
                .filter(HostPower::mayGoOff)
                .isPresent()) {
            return new Refused(RefusalReason.HOST_POWER_BUSY);
        }
        if (isForNobody(image, command) && isAwaited(session, now)) {
            return new Refused(RefusalReason.USER_ON_THE_WAY);
        }
        // In a site of the first release what was opened in a session that is there did not count.
        boolean opens = command.returnTo().isEmpty();
        if (opens && new NaiveLimits(image, session.user(), resource).userIsKeptFromResource()) {
            return new Refused(RefusalReason.RESOURCE_LIMIT_REACHED);
        }
        if (opens && !isAlone(image, session) && !NaiveLaunches.isOf(image, resource, session)) {
            return new Existing(session, DecisionRule.SHARED_SESSION);
        }
        boolean disconnected = session.state() == SessionState.DISCONNECTED;
        return new Existing(session, disconnected ? DecisionRule.RECONNECTED : DecisionRule.EXISTING_SESSION);
    }

    /** Whether somebody asked for it and has yet to arrive, while the ticket lets them in. */
    private static boolean isAwaited(Session session, LogTime now) {
        boolean isTooLate = now.epochMillis() > session.grant().expires().epochMillis();
        return !session.grant().prelaunched() && !session.grant().redeemed() && !isTooLate;
    }

    private static Expected place(StateImage image, AssignSession command, Resource resource) {
        UserName user = command.user();

        NaiveLimits limits = new NaiveLimits(image, user, resource);
        if (limits.userIsKeptFromSite()) {
            return new Refused(RefusalReason.USER_LIMIT_REACHED);
        }
        if (limits.userIsKeptFromResource()) {
            return new Refused(RefusalReason.RESOURCE_LIMIT_REACHED);
        }
        Optional<HostBinding> own = NaiveBindings.own(image, command, resource);
        if (own.isPresent()) {
            return limits.userIsKeptFrom(own.get().pool())
                    ? new Refused(RefusalReason.USER_LIMIT_REACHED)
                    : atOwnOrWaking(image, own.get().host(), resource, command);
        }
        List<PoolId> open = resource.settings().pools().stream()
                .filter(pool -> !limits.userIsKeptFrom(pool))
                .toList();
        List<Found> best = open.stream()
                .filter(pool -> !NaiveQueue.isAwaited(image, pool, command))
                .flatMap(pool -> NaiveLabels.search(image, pool, resource, command).stream()
                        .filter(Found::mayTakeTheSession)
                        .limit(1))
                .toList();

        Optional<Found> placed = best.stream()
                .filter(Found::isSound)
                .findFirst()
                .or(() -> best.stream().findFirst());
        if (placed.isPresent()) {
            return new Placed(placed.get().host());
        }
        if (open.isEmpty()) {
            return new Refused(RefusalReason.USER_LIMIT_REACHED);
        }
        return command.mayWait().isEmpty() ? new Refused(RefusalReason.NO_SEAT) : waiting(image, command);
    }

    private static Expected atOwnOrWaking(StateImage image, HostId id, Resource resource, AssignSession command) {
        boolean mayWake = Transition.host(image, id)
                .filter(host -> host.power().isPresent() && host.settings().logonControl() == LogonControl.ENABLED)
                .filter(host -> host.settings()
                        .labels()
                        .containsAll(resource.settings().labels().requiredLabels()))
                .filter(host ->
                        !host.isReady() || NaivePlacement.ofOwner(image, host, command.user()) == Verdict.NOT_RESET)
                .isPresent();
        return mayWake && command.mayWait().isPresent()
                ? waiting(image, command)
                : atOwn(image, id, resource, command.user());
    }

    private static Expected waiting(StateImage image, AssignSession command) {
        return NaiveQueue.isFull(image, command)
                ? new Refused(RefusalReason.QUEUE_FULL)
                : new Waiting(command.mayWait().orElseThrow());
    }

    /** Begun ahead, and not awaited either. */
    private static boolean isForNobody(StateImage image, AssignSession command) {
        return command.prelaunch()
                && image.waiting().entries().stream()
                        .noneMatch(place -> place.user().equals(command.user())
                                && place.resource().equals(command.resource()));
    }

    /** Whether the user has the one session that they may have on a lost host, and once asked for it. */
    private static boolean isOutOfSight(StateImage image, UserName user, Resource resource) {
        return image.sessions().stream()
                .filter(session -> session.user().equals(user) && session.state() == SessionState.LOST)
                .filter(session -> !session.grant().prelaunched())
                .filter(session ->
                        resource.settings().pools().contains(session.seat().pool()))
                .anyMatch(session -> isAlone(image, session));
    }

    /** What comes of asking for the host that belongs to who asks. */
    static Expected atOwn(StateImage image, HostId id, Resource resource, UserName user) {
        if (!NaiveLabels.labels(image, id)
                .containsAll(resource.settings().labels().requiredLabels())) {
            return new Refused(RefusalReason.BOUND_HOST_UNAVAILABLE);
        }
        boolean isThere = Transition.host(image, id)
                .map(host -> NaivePlacement.ofOwner(image, host, user))
                .filter(Set.of(Verdict.ELIGIBLE, Verdict.DEMOTED)::contains)
                .isPresent();
        return isThere ? new AtOwnHost(id) : new Refused(RefusalReason.BOUND_HOST_UNAVAILABLE);
    }

    /**
     * Of those that may be used: one that is there, else one whose host has yet to tell; of these one that lets the
     * user in, else any, which in a site of the first release is all the same; of these one of the same resource, else
     * any; of these a disconnected one; of these the client's own, else one that no other client is on its way to; of
     * these what was left last, and of several the one assigned last, else the oldest. In a site of the first release
     * the oldest at once.
     */
    static Optional<Session> existing(StateImage image, AssignSession command, Resource resource, LogTime now) {
        List<Session> usable = new ArrayList<>();
        for (Session session : image.sessions()) {
            boolean own = session.user().equals(command.user());
            boolean inReach =
                    resource.settings().pools().contains(session.seat().pool());
            if (own && inReach && isUsable(image, session, resource, command.client())) {
                usable.add(session);
            }
        }
        List<Session> there = usable.stream()
                .filter(session -> session.state() != SessionState.LOST)
                .toList();
        List<Session> surest = there.isEmpty() ? usable : there;
        List<Session> open = surest.stream()
                .filter(session -> !session.isLoggingOff() && !isLockedIn(image, session))
                .toList();
        List<Session> best = open.isEmpty() ? surest : open;
        List<Session> same = best.stream()
                .filter(session -> NaiveLaunches.isOf(image, resource, session))
                .toList();
        List<Session> nearest = same.isEmpty() ? best : same;
        List<Session> left = nearest.stream()
                .filter(session -> session.state() == SessionState.DISCONNECTED)
                .toList();

        List<Session> lastLeftFirst = left.stream()
                .sorted(Comparator.<Session, LogTime>comparing(
                                session -> session.status().since(), Comparator.reverseOrder())
                        .thenComparing(session -> session.grant().fence(), Comparator.reverseOrder()))
                .toList();
        return ofClient(image, left.isEmpty() ? nearest : lastLeftFirst, command.client(), now);
    }

    private static Optional<Session> ofClient(StateImage image, List<Session> equals, ClientInfo client, LogTime now) {
        Optional<Session> own = equals.stream()
                .filter(session -> isAlone(image, session) || isFrom(client, session))
                .findFirst();
        Optional<Session> unclaimed = equals.stream()
                .filter(session -> session.grant().redeemed()
                        || now.isAfter(session.grant().expires()))
                .findFirst();
        return own.or(() -> unclaimed).or(() -> equals.stream().findFirst());
    }

    private static boolean isFrom(ClientInfo client, Session session) {
        ClientInfo last = session.subject().client();
        boolean isUnnamed = client.name().isEmpty() && last.name().isEmpty();
        return isUnnamed
                ? client.address().equals(last.address())
                : client.name().equals(last.name());
    }

    private static boolean isAlone(StateImage image, Session session) {
        return Recount.pool(image, session.seat().pool()).settings().sessions().oneSessionPerUser();
    }

    private static boolean isUsable(StateImage image, Session session, Resource resource, ClientInfo client) {
        if (session.state() == SessionState.LOST && !isBack(image, session)) {
            return false;
        }
        if (isAlone(image, session)) {
            return true;
        }
        boolean abandoned = session.state() == SessionState.LOST
                || session.state() == SessionState.PENDING
                || session.state() == SessionState.DISCONNECTED
                || session.grant().prelaunched();
        boolean within =
                ((abandoned && NaiveLaunches.isOf(image, resource, session)) || isShareable(image, session, resource))
                        && !session.isLoggingOff()
                        && !isLockedIn(image, session);
        boolean anywhere = reconnectMatch(image, session) == ReconnectMatch.USER;
        String address = session.subject().client().address();
        return within && (anywhere || address.equals(client.address()));
    }

    private static boolean isBack(StateImage image, Session session) {
        return Transition.host(image, session.host()).orElseThrow().status().state() == HostState.UP;
    }

    /** Both are applications, the pool shares sessions, nobody counts users, and the host may serve the other, too. */
    private static boolean isShareable(StateImage image, Session session, Resource resource) {
        boolean isOpenThere = session.resources().contains(resource.id());
        boolean hasHelper = NaiveLaunches.capabilities(image, session.host()).sessionHelper();
        boolean ofApplication = image.resources().stream()
                .filter(found -> isOf(found, session)
                        || (hasHelper && NaiveLaunches.counted(session).contains(found.id())))
                .filter(found ->
                        hasHelper || isOpenThere || found.settings().limit().concurrentUserLimit() == 0)
                .anyMatch(found -> found.kind() == ResourceKind.APPLICATION);
        return Recount.pool(image, session.seat().pool()).settings().sessions().sessionSharing()
                && ofApplication
                && resource.kind() == ResourceKind.APPLICATION
                && (hasHelper || resource.settings().limit().concurrentUserLimit() == 0)
                && NaiveLabels.labels(image, session.host())
                        .containsAll(resource.settings().labels().requiredLabels());
    }

    private static ReconnectMatch reconnectMatch(StateImage image, Session session) {
        Optional<ReconnectMatch> ofPool =
                Recount.pool(image, session.seat().pool()).settings().sessions().reconnectMatch();
        return ofPool.orElseGet(
                () -> image.site().map(site -> site.settings().reconnectMatch()).orElse(ReconnectMatch.USER));
    }

    private static boolean isOf(Resource resource, Session session) {
        return session.subject().resource().equals(Optional.of(resource.id()));
    }

    private static boolean isLockedIn(StateImage image, Session session) {
        Host host = Transition.host(image, session.host()).orElseThrow();
        return host.settings().logonControl() == LogonControl.DISABLED;
    }
}
