package io.usher.core.state;

import io.usher.core.command.Reply;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Decision;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.placement.Ranking;
import io.usher.core.state.answer.RememberedAnswer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Queries on the replicated state. Everything returned is immutable except the collections marked as live views, which
 * must not be kept. Collections are in order of id. Not thread-safe: a reader must make sure that no command is applied
 * meanwhile.
 */
public interface BrokerView {

    /** Position of the last command applied, {@link LogPosition#NONE} before the first. */
    LogPosition applied();

    /** Log time of the last command applied. */
    LogTime now();

    Optional<Site> site();

    /** The settings of the site, the defaults before it is founded. */
    default SiteSettings siteSettings() {
        return site().map(Site::settings).orElse(SiteSettings.DEFAULTS);
    }

    /** The feature level of the site, which limits the commands in its log; the first level before it is founded. */
    default FeatureLevel featureLevel() {
        return site().map(Site::featureLevel).orElse(FeatureLevel.FIRST);
    }

    /** The rule by which names denote the same user or group. */
    default NameForm names() {
        return site().map(NameForm::of).orElse(NameForm.TO_THE_LETTER);
    }

    /** The inherited settings that are in effect on a host whose pool exists. */
    default EffectiveHostPolicy policyOf(Host host) {
        HostPolicy pool = pool(host.pool()).orElseThrow().settings().hosts();
        return EffectiveHostPolicy.of(
                        host.settings().policy(), pool, siteSettings().hosts())
                .within(host.registration().sessionLimit());
    }

    Optional<BrokerProfile> broker(BrokerId id);

    /** Live view. */
    Collection<BrokerProfile> brokers();

    /** Live view of roles and audit trail. */
    SecurityView security();

    /** The role table. May be kept. */
    default RoleTable roles() {
        return security().roles();
    }

    /** Live view of the rules of notifications, and of the latest notifications. */
    NotificationView notifications();

    Optional<Pool> pool(PoolId id);

    /** Live view. */
    Collection<Pool> pools();

    Optional<Resource> resource(ResourceId id);

    /** Live view. */
    Collection<Resource> resources();

    Optional<Folder> folder(FolderId id);

    /** Live view. */
    Collection<Folder> folders();

    Optional<Host> host(HostId id);

    /** Live view. */
    Collection<Host> hosts();

    /** Live view; empty for a pool that does not exist. */
    Collection<Host> hostsOf(PoolId pool);

    /** Live view of the ranking of an existing pool's hosts. */
    Ranking ranking(PoolId pool);

    /**
     * Live view of the ranking of those hosts of an existing pool that carry all of these labels; in order, keys
     * differ.
     */
    Ranking ranking(PoolId pool, List<Label> labels);

    /** Seats of a host; all zero for one that does not exist. */
    SeatCount seats(HostId host);

    /** A session that is live or ended recently. */
    Optional<Session> session(SessionId id);

    /** Live view of the live sessions. */
    Collection<Session> sessions();

    /** The live session that was created last. */
    Optional<Session> newestSession();

    /** Live sessions with an id above the given one, up to the limit; for pages. */
    List<Session> sessionsAfter(Optional<SessionId> after, int limit);

    /** Live sessions of a user. */
    List<Session> sessionsOf(UserName user);

    /** How many users have opened a resource in sessions that are live. */
    int usersOf(ResourceId resource);

    /** Live sessions on a host. */
    List<Session> sessionsOn(HostId host);

    /** Ended sessions that a host has been ordered to end, and still listed in its last inventory. */
    List<Session> endedSessionsOn(HostId host);

    /** Live view of the ended sessions that are still kept. */
    Collection<Session> endedSessions();

    /** Live view of the bindings of hosts. */
    OwnedHosts bindings();

    Optional<Schedule> schedule(ScheduleId id);

    /** Live view. */
    Collection<Schedule> schedules();

    /** Live view of the places in queues. */
    Collection<QueueEntry> queueEntries();

    /** A place in the queue. */
    Optional<QueueEntry> queueEntry(QueueEntryId id);

    /** The result of a place that ended recently. */
    Optional<EndedWait> endedWait(QueueEntryId id);

    /** Live view of the queue of a pool, in order. */
    Collection<QueueEntry> queueOf(PoolId pool);

    /** Places of a user. */
    List<QueueEntry> queueEntriesOf(UserName user);

    /** Places for a resource. */
    List<QueueEntry> queueEntriesFor(ResourceId resource);

    /** When the next place expires. */
    Optional<LogTime> nextQueueEnd();

    /** Places that have expired at the given time, in order of expiry and id. */
    List<QueueEntry> dueQueueEntries(LogTime time, int limit);

    /** The host after which round robin of the pool continues. */
    Optional<HostId> cursor(PoolId pool);

    /** How full a pool has been; the site where none is named. */
    UsageHistory usage(Optional<PoolId> pool);

    /** One of the latest decisions. */
    Optional<Decision> decision(LogPosition position);

    /** Live view of the latest decisions, in order of position. */
    Collection<Decision> decisions();

    /**
     * The next time at which the lease of a PENDING session ends, the failed logons of a host are forgotten, an
     * unattended session is to be logged off, a pending action times out, or an unused binding or the reservation of an
     * unused ticket expires.
     */
    Optional<LogTime> nextDeadline();

    /** Hosts whose failed logons are to be forgotten at the given time, in order of time and id. */
    List<Host> hostsToForgive(LogTime time, int limit);

    /** PENDING sessions whose lease is over at the given time, in order of deadline and id. */
    List<Session> dueSessions(LogTime time, int limit);

    /** Unattended sessions that are to be logged off at the given time, in order of time and id. */
    List<Session> dueLogOffs(LogTime time, int limit);

    /** Live sessions with an unused ticket whose reservation is over at the given time, in order of time and id. */
    List<Session> dueReservations(LogTime time, int limit);

    /** An action that is pending or was settled recently. */
    Optional<Action> action(ActionId id);

    /** Actions with an id above the given one, up to the limit; for pages. */
    List<Action> actionsAfter(Optional<ActionId> after, int limit);

    /** How many actions are pending. */
    int pendingActions();

    /** Live view of the pending actions of a host and of its sessions. */
    Collection<Action> pendingActionsOn(HostId host);

    /** Pending actions of a session. */
    List<Action> pendingActionsOf(SessionId session);

    /** Pending actions that have timed out, in order of deadline and id. */
    List<Action> dueActions(LogTime time, int limit);

    /** The change that the workload of a pool calls for; empty when there is none. */
    Optional<PoolScaling> scaling(PoolId pool);

    /** Live view of the latest advice on scaling, in order of position. */
    Collection<ScalingAdvice> scalingAdvice();

    /** The answer to a request, if it is still kept. */
    default Optional<Reply> answer(RequestId request) {
        return remembered(request).map(RememberedAnswer::reply);
    }

    /** The same, with the data that distinguishes a retry from another request under the same id. */
    Optional<RememberedAnswer> remembered(RequestId request);

    /** The number of answers that were dropped too early because too many came; 0 in a healthy site. */
    long answersDroppedEarly();

    /** A consistent copy of the whole state, which may be kept: one pass over the tables, nothing encoded. */
    StateImage image();
}
