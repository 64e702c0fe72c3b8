package io.usher.core.state.draft;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Decision;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.placement.Ranking;
import io.usher.core.state.BrokerView;
import io.usher.core.state.EndedWait;
import io.usher.core.state.OwnedHosts;
import io.usher.core.state.SeatCount;
import io.usher.core.state.answer.RememberedAnswer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Everything of another view that does not change with settings. */
abstract class ForwardingView implements BrokerView {

    final BrokerView before;

    ForwardingView(BrokerView before) {
        this.before = before;
    }

    @Override
    public LogPosition applied() {
        return before.applied();
    }

    @Override
    public LogTime now() {
        return before.now();
    }

    @Override
    public Optional<BrokerProfile> broker(BrokerId id) {
        return before.broker(id);
    }

    @Override
    public Collection<BrokerProfile> brokers() {
        return before.brokers();
    }

    @Override
    public Ranking ranking(PoolId pool) {
        return before.ranking(pool);
    }

    @Override
    public Ranking ranking(PoolId pool, List<Label> labels) {
        return before.ranking(pool, labels);
    }

    @Override
    public SeatCount seats(HostId host) {
        return before.seats(host);
    }

    @Override
    public Optional<Session> session(SessionId id) {
        return before.session(id);
    }

    @Override
    public Collection<Session> sessions() {
        return before.sessions();
    }

    @Override
    public Optional<Session> newestSession() {
        return before.newestSession();
    }

    @Override
    public List<Session> sessionsAfter(Optional<SessionId> after, int limit) {
        return before.sessionsAfter(after, limit);
    }

    @Override
    public List<Session> sessionsOf(UserName user) {
        return before.sessionsOf(user);
    }

    @Override
    public int usersOf(ResourceId resource) {
        return before.usersOf(resource);
    }

    @Override
    public List<Session> sessionsOn(HostId host) {
        return before.sessionsOn(host);
    }

    @Override
    public Collection<Session> endedSessions() {
        return before.endedSessions();
    }

    @Override
    public List<Session> endedSessionsOn(HostId host) {
        return before.endedSessionsOn(host);
    }

    @Override
    public OwnedHosts bindings() {
        return before.bindings();
    }

    @Override
    public Collection<QueueEntry> queueEntries() {
        return before.queueEntries();
    }

    @Override
    public Optional<EndedWait> endedWait(QueueEntryId id) {
        return before.endedWait(id);
    }

    @Override
    public Collection<QueueEntry> queueOf(PoolId pool) {
        return before.queueOf(pool);
    }

    @Override
    public Optional<LogTime> nextQueueEnd() {
        return before.nextQueueEnd();
    }

    @Override
    public List<QueueEntry> dueQueueEntries(LogTime time, int limit) {
        return before.dueQueueEntries(time, limit);
    }

    @Override
    public UsageHistory usage(Optional<PoolId> pool) {
        return before.usage(pool);
    }

    @Override
    public Optional<HostId> cursor(PoolId pool) {
        return before.cursor(pool);
    }

    @Override
    public Optional<Decision> decision(LogPosition position) {
        return before.decision(position);
    }

    @Override
    public Collection<Decision> decisions() {
        return before.decisions();
    }

    @Override
    public Optional<LogTime> nextDeadline() {
        return before.nextDeadline();
    }

    @Override
    public List<Host> hostsToForgive(LogTime time, int limit) {
        return before.hostsToForgive(time, limit);
    }

    @Override
    public List<Session> dueSessions(LogTime time, int limit) {
        return before.dueSessions(time, limit);
    }

    @Override
    public List<Session> dueReservations(LogTime time, int limit) {
        return before.dueReservations(time, limit);
    }

    @Override
    public List<Session> dueLogOffs(LogTime time, int limit) {
        return before.dueLogOffs(time, limit);
    }

    @Override
    public Optional<Action> action(ActionId id) {
        return before.action(id);
    }

    @Override
    public List<Action> actionsAfter(Optional<ActionId> after, int limit) {
        return before.actionsAfter(after, limit);
    }

    @Override
    public int pendingActions() {
        return before.pendingActions();
    }

    @Override
    public Collection<Action> pendingActionsOn(HostId host) {
        return before.pendingActionsOn(host);
    }

    @Override
    public List<Action> pendingActionsOf(SessionId session) {
        return before.pendingActionsOf(session);
    }

    @Override
    public List<Action> dueActions(LogTime time, int limit) {
        return before.dueActions(time, limit);
    }

    @Override
    public Optional<PoolScaling> scaling(PoolId pool) {
        return before.scaling(pool);
    }

    @Override
    public Collection<ScalingAdvice> scalingAdvice() {
        return before.scalingAdvice();
    }

    @Override
    public Optional<RememberedAnswer> remembered(RequestId request) {
        return before.remembered(request);
    }

    @Override
    public long answersDroppedEarly() {
        return before.answersDroppedEarly();
    }
}
