package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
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
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Decision;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.placement.Ranking;
import io.usher.core.state.answer.AnswerWindow;
import io.usher.core.state.answer.RememberedAnswer;
import io.usher.core.state.table.Timers;
import io.usher.core.state.table.UsageTable;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The tables. Written by {@link EventApplier} and {@link Ledger} alone. Not thread-safe. */
public final class State implements BrokerView {

    private LogPosition applied = LogPosition.NONE;
    private LogTime now = LogTime.ZERO;
    private Optional<Site> site = Optional.empty();
    final SortedMap<BrokerId, BrokerProfile> brokers = new TreeMap<>();
    final SortedMap<PoolId, Pool> pools = new TreeMap<>();
    final SortedMap<ResourceId, Resource> resources = new TreeMap<>();
    final SortedMap<FolderId, Folder> folders = new TreeMap<>();
    final SortedMap<PoolId, HostId> cursors = new TreeMap<>();
    final SortedMap<PoolId, PoolScaling> scalings = new TreeMap<>();
    final Deque<ScalingAdvice> advice = new ArrayDeque<>();
    final SortedMap<ScheduleId, Schedule> schedules = new TreeMap<>();
    final Decisions decisions = new Decisions(Limits.DECISIONS);
    final Hosts hosts = new Hosts();
    final Sessions sessions = new Sessions(hosts);
    final WaitingRoom waiting = new WaitingRoom();
    final Bindings bindings = new Bindings(pools);
    final Rankings rankings = new Rankings(hosts, sessions, bindings);
    final Actions actions = new Actions(Limits.SETTLED_ACTIONS);
    final Security security = new Security();
    final Notifications notifications = new Notifications();
    final UsageTable usage = new UsageTable();
    // When unattended sessions are to be logged off: follows from them, resources and settings of hosts.
    private final Timers<SessionId> logOffs = new Timers<>();
    final EndedSessions ended = new EndedSessions(Limits.ENDED_SESSIONS, Limits.UNTOLD_SESSIONS);
    final AnswerWindow answers = new AnswerWindow(Limits.ANSWERS, Limits.ANSWER_HORIZON);

    void advance(LogPosition position, LogTime time) {
        applied = position;
        now = time;
    }

    List<PoolId> poolsOf(ResourceId resource) {
        return resource(resource).map(found -> found.settings().pools()).orElse(List.of());
    }

    void putSite(Site changed) {
        site = Optional.of(changed);
        NamedTables.follow(this);
    }

    /** Recomputes when the sessions are to be logged off, after a change of them or of the settings. */
    void timeLogOffs(Collection<Session> changed) {
        changed.forEach(session -> logOffs.set(session.id(), LogOffTime.of(this, session)));
    }

    @Override
    public LogPosition applied() {
        return applied;
    }

    @Override
    public LogTime now() {
        return now;
    }

    @Override
    public Optional<Site> site() {
        return site;
    }

    @Override
    public Optional<BrokerProfile> broker(BrokerId id) {
        return Optional.ofNullable(brokers.get(id));
    }

    @Override
    public Collection<BrokerProfile> brokers() {
        return brokers.values();
    }

    @Override
    public SecurityView security() {
        return security;
    }

    @Override
    public NotificationView notifications() {
        return notifications;
    }

    @Override
    public Optional<Pool> pool(PoolId id) {
        return Optional.ofNullable(pools.get(id));
    }

    @Override
    public Collection<Pool> pools() {
        return pools.values();
    }

    @Override
    public Optional<Resource> resource(ResourceId id) {
        return Optional.ofNullable(resources.get(id));
    }

    @Override
    public Collection<Resource> resources() {
        return resources.values();
    }

    @Override
    public Optional<Folder> folder(FolderId id) {
        return Optional.ofNullable(folders.get(id));
    }

    @Override
    public Collection<Folder> folders() {
        return folders.values();
    }

    @Override
    public Optional<Host> host(HostId id) {
        return hosts.find(id);
    }

    @Override
    public Collection<Host> hosts() {
        return hosts.all();
    }

    @Override
    public Collection<Host> hostsOf(PoolId pool) {
        return hosts.of(pool);
    }

    @Override
    public Ranking ranking(PoolId pool) {
        return rankings.of(pool);
    }

    @Override
    public Ranking ranking(PoolId pool, List<Label> labels) {
        return rankings.of(pool, labels);
    }

    @Override
    public SeatCount seats(HostId host) {
        return sessions.seats(host);
    }

    @Override
    public Optional<Session> session(SessionId id) {
        return sessions.find(id).or(() -> ended.find(id));
    }

    @Override
    public Collection<Session> sessions() {
        return sessions.all();
    }

    @Override
    public Optional<Session> newestSession() {
        return sessions.newest();
    }

    @Override
    public List<Session> sessionsAfter(Optional<SessionId> after, int limit) {
        return sessions.after(after, limit);
    }

    @Override
    public List<Session> sessionsOf(UserName user) {
        return sessions.of(user);
    }

    @Override
    public int usersOf(ResourceId resource) {
        return sessions.usersOf(resource);
    }

    @Override
    public List<Session> sessionsOn(HostId host) {
        return sessions.on(host);
    }

    @Override
    public Collection<Session> endedSessions() {
        return ended.all();
    }

    @Override
    public List<Session> endedSessionsOn(HostId host) {
        return ended.untoldOn(host);
    }

    @Override
    public OwnedHosts bindings() {
        return bindings;
    }

    @Override
    public Optional<Schedule> schedule(ScheduleId id) {
        return Optional.ofNullable(schedules.get(id));
    }

    @Override
    public Collection<Schedule> schedules() {
        return schedules.values();
    }

    @Override
    public Collection<QueueEntry> queueEntries() {
        return waiting.all();
    }

    @Override
    public Optional<QueueEntry> queueEntry(QueueEntryId id) {
        return waiting.find(id);
    }

    @Override
    public Optional<EndedWait> endedWait(QueueEntryId id) {
        return waiting.ended(id);
    }

    @Override
    public Collection<QueueEntry> queueOf(PoolId pool) {
        return waiting.in(pool);
    }

    @Override
    public List<QueueEntry> queueEntriesOf(UserName user) {
        return waiting.of(user);
    }

    @Override
    public List<QueueEntry> queueEntriesFor(ResourceId resource) {
        return waiting.of(resource);
    }

    @Override
    public Optional<LogTime> nextQueueEnd() {
        return waiting.nextEnd();
    }

    @Override
    public List<QueueEntry> dueQueueEntries(LogTime time, int limit) {
        return waiting.due(time, limit);
    }

    @Override
    public Optional<PoolScaling> scaling(PoolId pool) {
        return Optional.ofNullable(scalings.get(pool));
    }

    @Override
    public Collection<ScalingAdvice> scalingAdvice() {
        return advice;
    }

    @Override
    public Optional<HostId> cursor(PoolId pool) {
        return Optional.ofNullable(cursors.get(pool));
    }

    @Override
    public UsageHistory usage(Optional<PoolId> pool) {
        return usage.of(pool);
    }

    @Override
    public Optional<Decision> decision(LogPosition position) {
        return decisions.find(position);
    }

    @Override
    public Collection<Decision> decisions() {
        return decisions.all();
    }

    @Override
    public Optional<LogTime> nextDeadline() {
        return Stream.of(
                        sessions.nextDeadline(),
                        hosts.nextForgetting(),
                        logOffs.next(),
                        actions.nextDeadline(),
                        bindings.nextRemoval())
                .flatMap(Optional::stream)
                .min(LogTime::compareTo);
    }

    @Override
    public List<Host> hostsToForgive(LogTime time, int limit) {
        return hosts.toForget(time, limit);
    }

    @Override
    public List<Session> dueSessions(LogTime time, int limit) {
        return sessions.due(time, limit);
    }

    @Override
    public List<Session> dueReservations(LogTime time, int limit) {
        return sessions.dueReservations(time, limit);
    }

    @Override
    public List<Session> dueLogOffs(LogTime time, int limit) {
        return logOffs.due(time, limit).stream()
                .map(id -> sessions.find(id).orElseThrow())
                .toList();
    }

    @Override
    public Optional<Action> action(ActionId id) {
        return actions.find(id);
    }

    @Override
    public List<Action> actionsAfter(Optional<ActionId> after, int limit) {
        return actions.after(after, limit);
    }

    @Override
    public int pendingActions() {
        return actions.pending();
    }

    @Override
    public Collection<Action> pendingActionsOn(HostId host) {
        return actions.pendingOn(host);
    }

    @Override
    public List<Action> pendingActionsOf(SessionId session) {
        return actions.pendingOf(session);
    }

    @Override
    public List<Action> dueActions(LogTime time, int limit) {
        return actions.due(time, limit);
    }

    @Override
    public Optional<RememberedAnswer> remembered(RequestId request) {
        return answers.find(request);
    }

    @Override
    public long answersDroppedEarly() {
        return answers.droppedEarly();
    }

    @Override
    public StateImage image() {
        return StateImage.of(this);
    }
}
