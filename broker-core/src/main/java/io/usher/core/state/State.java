package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.answer.AnswerWindow;
import io.usher.core.state.gateway.GatewayTables;
import io.usher.core.state.table.Timers;
import io.usher.core.state.table.UsageTable;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tables. Written by {@link EventApplier} and {@link Ledger} alone. Not thread-safe. */
public final class State implements BrokerView {

    LogPosition applied = LogPosition.NONE;
    LogTime now = LogTime.ZERO;
    private Optional<Site> site = Optional.empty();
    final SortedMap<BrokerId, BrokerProfile> brokers = new TreeMap<>();
    final SortedMap<PoolId, Pool> pools = new TreeMap<>();
    final SortedMap<ResourceId, Resource> resources = new TreeMap<>();
    // Follows from the site, and is needed too often to be derived each time.
    private NameForm names = NameForm.TO_THE_LETTER;
    private final ResourceIndex resourceIndex = new ResourceIndex();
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
    final GatewayTables gateways = new GatewayTables();
    final Notifications notifications = new Notifications();
    final UsageTable usage = new UsageTable();
    // When unattended sessions are to be logged off: follows from them, resources and settings of hosts.
    final Timers<SessionId> logOffs = new Timers<>();
    final EndedSessions ended = new EndedSessions(Limits.ENDED_SESSIONS, Limits.UNCONFIRMED_ENDED_SESSIONS);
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
        // These tables look users up by name, and the site sets the rule for equal names.
        names = NameForm.of(changed);
        sessions.name(names);
        waiting.name(names);
        bindings.name(names);
        security.name(names);
        security.putRoles(security.roles().withStrict(changed.securitySettings().strict()));
    }

    /** Recomputes when the sessions are to be logged off, after a change of them or of the settings. */
    void timeLogOffs(Collection<Session> changed) {
        changed.forEach(session -> logOffs.set(session.id(), LogOffTime.of(this, session)));
    }

    @Override
    public State stored() {
        return this;
    }

    @Override
    public Optional<Site> site() {
        return site;
    }

    @Override
    public NameForm names() {
        return names;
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
    public Collection<Resource> blockingResources() {
        return resourceIndex.blocking();
    }

    @Override
    public List<String> ruleZones() {
        return resourceIndex.zones();
    }

    /** Returns the resource that it replaces. */
    Optional<Resource> put(Resource resource) {
        Optional<Resource> before = Optional.ofNullable(resources.put(resource.id(), resource));
        resourceIndex.replace(before, Optional.of(resource));
        return before;
    }

    void remove(ResourceId id) {
        resourceIndex.replace(Optional.ofNullable(resources.remove(id)), Optional.empty());
    }

    void put(Folder folder) {
        resourceIndex.replaceFilter(
                filterOf(folder.id()), Optional.of(folder.settings().filter()));
        folders.put(folder.id(), folder);
    }

    void remove(FolderId id) {
        resourceIndex.replaceFilter(filterOf(id), Optional.empty());
        folders.remove(id);
    }

    private Optional<Filter> filterOf(FolderId id) {
        return folder(id).map(folder -> folder.settings().filter());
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
    public Optional<Schedule> schedule(ScheduleId id) {
        return Optional.ofNullable(schedules.get(id));
    }

    @Override
    public Collection<Schedule> schedules() {
        return schedules.values();
    }

    @Override
    public Optional<QueueEntry> queueEntry(QueueEntryId id) {
        return waiting.find(id);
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
    public StateImage image() {
        return StateImage.of(this);
    }
}
