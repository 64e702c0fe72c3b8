package io.usher.core.decide.assignment;

import io.usher.core.command.AssignSession;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the user's own session, which has precedence over every placement. In a pool with one session per user any live
 * session of the user counts; elsewhere only a disconnected one of the same resource, and where the client's address
 * matters, only one that was last assigned to that address. Where sessions are shared, an application also runs in a
 * session of another application, connected or not, on a host that may serve it; unless its users are counted: there
 * they would still count after they closed it. The order of preference: a session whose host admits the user, then the
 * same resource, then a disconnected one, then one of the same client, then the one left last, then the oldest.
 *
 * <p>The session helper reports closed applications. So on its hosts counted applications are shared too, and the
 * resources of a session are those that are open in it.
 *
 * <p>A lost session cannot be assigned until its host is up again. From then on it is the user's own, although the host
 * has yet to report whether it still runs. If it is gone, the user begins it anew with the same ticket. A session that
 * certainly exists comes first. A user who got a new session meanwhile has both, even in a pool with one per user.
 */
final class ExistingSession {

    /** Among sessions left at the same time, for instance by a network failure, the one assigned last comes first. */
    private static final Comparator<Session> LAST_LEFT_FIRST = Comparator.<Session, LogTime>comparing(
                    session -> session.status().since())
            .thenComparing(session -> session.grant().fence())
            .reversed();

    private final BrokerView view;
    private final Resource resource;

    ExistingSession(BrokerView view, Resource resource) {
        this.view = view;
        this.resource = resource;
    }

    /**
     * The session that the user gets.
     *
     * @param now decides which tickets are valid
     */
    Optional<Session> of(UserName user, ClientInfo client, LogTime now) {
        List<Session> near = inReach(user);
        if (near.isEmpty()) {
            return Optional.empty();
        }
        Comparator<Session> preference = Comparator.<Session, Boolean>comparing(
                        session -> session.state() == SessionState.LOST)
                .thenComparing(this::isPassedOver)
                .thenComparing(session -> !isSameResource(session))
                .thenComparing(session -> session.state() != SessionState.DISCONNECTED)
                .thenComparingInt(session -> claim(session, client, now))
                .thenComparing(this::lastLeftFirst)
                .thenComparing(Session::id);
        return near.stream().filter(session -> isUsable(session, client)).min(preference);
    }

    /** The user's lost sessions in whose place a new one would be. */
    List<Session> replaced(UserName user) {
        List<Session> near = inReach(user);
        return near.isEmpty() ? near : near.stream().filter(this::isReplaceable).toList();
    }

    /** Whether the session is lost, and would have been the user's only one in its pool. */
    boolean isReplaceable(Session session) {
        return session.state() == SessionState.LOST && isOnePerUser(session);
    }

    /**
     * The lost host of such a session, for a prelaunch: the host may only be cut off, and the user has not asked for a
     * second session. A session that was itself prelaunched is no loss: its timer would end it, too. At feature level 1
     * each is replaced all the same.
     */
    Optional<HostId> outOfSight(AssignSession command) {
        boolean isSpared =
                QueueAdmission.isAhead(view, command) && view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS);
        if (!isSpared) {
            return Optional.empty();
        }
        return replaced(command.user()).stream()
                .filter(session -> !session.isPrelaunched())
                .findFirst()
                .map(Session::host);
    }

    private List<Session> inReach(UserName user) {
        List<Session> own = view.sessionsOf(user);
        // Fast path for logon storms: most users who log on have no session.
        if (own.isEmpty()) {
            return own;
        }
        return own.stream()
                .filter(session ->
                        resource.settings().pools().contains(session.seat().pool()))
                .toList();
    }

    private boolean isUsable(Session session, ClientInfo client) {
        if (session.state() == SessionState.LOST && !isHostBack(session)) {
            return false;
        }
        if (isOnePerUser(session)) {
            return true;
        }
        boolean isFree = !session.state().hasClient() || session.isPrelaunched();
        boolean isWithin = (isSameResource(session) && isFree) || mayShare(session);
        return isWithin && !session.isLoggingOff() && !isHostDisabled(session) && isMatch(session, client);
    }

    /** Whether the user would be refused there, so that any other session of theirs is better. */
    private boolean isPassedOver(Session session) {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && (session.isLoggingOff() || isHostDisabled(session));
    }

    /**
     * The strength of another client's claim to a session: 0 for none, 1 for the last client in it, 2 for one that is
     * connecting. Clients that reconnect together each get a different session that way. Where a user has one session
     * it is available from any client.
     */
    private int claim(Session session, ClientInfo client, LogTime now) {
        boolean isAnybodys = !view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS) || isOnePerUser(session);
        if (isAnybodys || session.client().isSameMachine(client)) {
            return 0;
        }
        return session.grant().isOut(now) ? 2 : 1;
    }

    /**
     * The session that was left last is the one that the user expects. At feature level 1 the oldest session comes
     * first.
     */
    private int lastLeftFirst(Session one, Session other) {
        boolean isLeft = one.state() == SessionState.DISCONNECTED && other.state() == SessionState.DISCONNECTED;
        return isLeft && view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                ? LAST_LEFT_FIRST.compare(one, other)
                : 0;
    }

    private boolean isHostBack(Session session) {
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && view.host(session.host()).filter(Host::isUp).isPresent();
    }

    /** Whether the session belongs to another application. */
    boolean isShared(Session session) {
        return !isOnePerUser(session) && !isSameResource(session);
    }

    private boolean mayShare(Session session) {
        boolean isShared = view.pool(session.seat().pool())
                .filter(pool -> pool.settings().sessions().sessionSharing())
                .isPresent();
        return isShared
                && resource.kind() == ResourceKind.APPLICATION
                && (hasHelper(session) ? hasApplication(session) : !isCounted(resource) && isApplication(session))
                && isSuitable(session);
    }

    private boolean hasApplication(Session session) {
        return Stream.concat(session.resource().stream(), session.furtherResources().stream())
                .flatMap(id -> view.resource(id).stream())
                .anyMatch(found -> found.kind() == ResourceKind.APPLICATION);
    }

    /** Whether the resource runs in the session, or can be started there. */
    boolean canServe(Session session) {
        return isSameResource(session) || (hasHelper(session) && isSuitable(session));
    }

    private boolean hasHelper(Session session) {
        return view.host(session.host()).filter(Host::hasSessionHelper).isPresent();
    }

    private boolean isApplication(Session session) {
        return session.subject()
                .resource()
                .flatMap(view::resource)
                .filter(found -> found.kind() == ResourceKind.APPLICATION)
                .filter(found -> !view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                        || !isCounted(found)
                        || session.hasOpened(resource.id()))
                .isPresent();
    }

    private static boolean isCounted(Resource application) {
        return application.settings().limit().concurrentUserLimit() > 0;
    }

    private boolean isSuitable(Session session) {
        List<Label> required = resource.settings().labels().requiredLabels();
        return view.host(session.host())
                .filter(host -> host.settings().labels().containsAll(required))
                .isPresent();
    }

    /** Whether its pool allows each user one session. */
    private boolean isOnePerUser(Session session) {
        return view.pool(session.seat().pool())
                .map(Pool::settings)
                .filter(settings -> settings.sessions().oneSessionPerUser())
                .isPresent();
    }

    private boolean isMatch(Session session, ClientInfo client) {
        ReconnectMatch match = view.pool(session.seat().pool())
                .flatMap(pool -> pool.settings().sessions().reconnectMatch())
                .orElse(view.siteSettings().reconnectMatch());
        return match == ReconnectMatch.USER || session.client().address().equals(client.address());
    }

    private boolean isSameResource(Session session) {
        boolean isFirst = session.resource().equals(Optional.of(resource.id()));
        // A prelaunched session is held for its resource even after its ticket has expired.
        return hasHelper(session) ? session.hasOpened(resource.id()) || (isFirst && session.isPrelaunched()) : isFirst;
    }

    /** Whether its host admits no user, not even to reconnect. */
    private boolean isHostDisabled(Session session) {
        return view.host(session.host())
                .map(Host::settings)
                .filter(settings -> settings.logonControl() == LogonControl.DISABLED)
                .isPresent();
    }
}
