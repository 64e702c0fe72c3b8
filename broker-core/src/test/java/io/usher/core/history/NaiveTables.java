package io.usher.core.history;

import io.usher.core.command.Reply;
import io.usher.core.event.Event;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.ActionState;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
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
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.EndedWait;
import io.usher.core.state.Limits;
import io.usher.core.state.NotificationImage;
import io.usher.core.state.StateImage;
import io.usher.core.state.WaitingImage;
import io.usher.core.state.answer.RememberedAnswer;
import io.usher.core.state.digest.StateDigest;
import io.usher.core.transcript.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Tables that events are written into in the plainest way there is. */
final class NaiveTables extends NaiveSecurity {

    private Optional<Site> site;
    private final SortedMap<BrokerId, BrokerProfile> brokers;
    private final SortedMap<PoolId, Pool> pools;
    private final SortedMap<ResourceId, Resource> resources;
    private final SortedMap<FolderId, Folder> folders;
    private final SortedMap<HostId, Host> hosts;
    private final SortedMap<SessionId, Session> sessions;
    private final SortedMap<SessionId, Session> ended;
    private final SortedMap<ActionId, Action> actions;
    private final SortedMap<HostId, HostBinding> bindings;
    private final SortedMap<PoolId, StateImage.Cursor> cursors;
    private final SortedMap<PoolId, PoolScaling> scalings;
    private final List<ScalingAdvice> advice;
    private final SortedMap<ScheduleId, Schedule> schedules;
    private final SortedMap<QueueEntryId, QueueEntry> queue;
    private final List<EndedWait> endedWaits;
    private final SortedMap<LogPosition, Decision> decisions;
    private final List<RememberedAnswer> answers;
    private final long answersDroppedEarly;
    private final SortedMap<NotificationRuleId, NotificationRule> notificationRules;
    private final SortedMap<LogPosition, Notification> notifications;

    NaiveTables(StateImage image) {
        super(image.security());
        site = image.site();
        brokers = table(image.brokers(), BrokerProfile::id);
        pools = table(image.pools(), Pool::id);
        resources = table(image.resources(), Resource::id);
        folders = table(image.folders(), Folder::id);
        hosts = table(image.hosts(), Host::id);
        sessions = table(image.sessions(), Session::id);
        ended = table(image.ended(), Session::id);
        actions = table(image.actions(), Action::id);
        bindings = table(image.bindings(), HostBinding::host);
        cursors = table(image.cursors(), StateImage.Cursor::pool);
        scalings = table(image.scalings(), PoolScaling::pool);
        advice = new ArrayList<>(image.advice());
        schedules = table(image.schedules(), Schedule::id);
        queue = table(image.waiting().entries(), QueueEntry::id);
        endedWaits = new ArrayList<>(image.waiting().ended());
        decisions = table(image.decisions(), Decision::position);
        answers = new ArrayList<>(image.answers());
        answersDroppedEarly = image.answersDroppedEarly();
        notificationRules = table(image.notifications().rules(), NotificationRule::id);
        notifications = table(image.notifications().latest(), Notification::position);
    }

    /** The answer window holds what was answered in the last 15 minutes. Histories are too short to fill it. */
    void remember(Step step, LogTime now, Reply reply) {
        step.request().ifPresent(request -> {
            answers.removeIf(answer -> now.epochMillis() - answer.answered().epochMillis() > 900_000);
            answers.add(new RememberedAnswer(
                    request, new StateDigest().fingerprint(step.command(), FeatureLevel.highest()), now, reply));
        });
    }

    StateImage image(LogPosition applied, LogTime now, List<UsageHistory> usage) {
        drop(Limits.ENDED_SESSIONS, false);
        dropActions();
        drop(Limits.UNCONFIRMED_ENDED_SESSIONS, true);
        while (decisions.size() > Limits.DECISIONS) {
            decisions.remove(decisions.firstKey());
        }
        return new StateImage(
                applied,
                now,
                site,
                List.copyOf(brokers.values()),
                security(),
                List.copyOf(pools.values()),
                List.copyOf(resources.values()),
                List.copyOf(folders.values()),
                List.copyOf(hosts.values()),
                List.copyOf(sessions.values()),
                List.copyOf(ended.values()),
                List.copyOf(actions.values()),
                List.copyOf(bindings.values()),
                List.copyOf(cursors.values()),
                List.copyOf(scalings.values()),
                advice.subList(Math.max(0, advice.size() - Limits.SCALING_ADVICE), advice.size()),
                List.copyOf(schedules.values()),
                new WaitingImage(List.copyOf(queue.values()), endedWaits),
                List.copyOf(decisions.values()),
                answers,
                answersDroppedEarly,
                new NotificationImage(List.copyOf(notificationRules.values()), List.copyOf(notifications.values())),
                usage);
    }

    private void drop(int max, boolean unconfirmed) {
        List<Session> oldestFirst = ended.values().stream()
                .filter(session -> session.status().action().isPresent() == unconfirmed)
                .sorted(Comparator.comparing(Session::changed).thenComparing(Session::id))
                .toList();
        oldestFirst.stream()
                .limit(Math.max(0, oldestFirst.size() - max))
                .forEach(session -> ended.remove(session.id()));
    }

    private void dropActions() {
        List<Action> oldestFirst = actions.values().stream()
                .filter(action -> action.outcome().state() != ActionState.PENDING)
                .sorted(Comparator.comparing((Action action) -> action.outcome().changed())
                        .thenComparing(Action::id))
                .toList();
        oldestFirst.stream()
                .limit(Math.max(0, oldestFirst.size() - Limits.SETTLED_ACTIONS))
                .forEach(action -> actions.remove(action.id()));
    }

    static <K, V> SortedMap<K, V> table(List<V> values, Function<V, K> key) {
        SortedMap<K, V> table = new TreeMap<>();
        values.forEach(value -> table.put(key.apply(value), value));
        return table;
    }

    @Override
    public void handle(Event.SiteChanged event) {
        site = Optional.of(event.site());
    }

    @Override
    public void handle(Event.BrokerChanged event) {
        brokers.put(event.broker().id(), event.broker());
    }

    @Override
    public void handle(Event.PoolChanged event) {
        pools.put(event.pool().id(), event.pool());
    }

    @Override
    public void handle(Event.SeatCostLearned event) {
        pools.put(event.pool().id(), event.pool());
    }

    @Override
    public void handle(Event.PoolDeleted event) {
        pools.remove(event.pool());
        cursors.remove(event.pool());
        bindings.values().removeIf(binding -> binding.pool().equals(event.pool()));
        scalings.remove(event.pool());
    }

    @Override
    public void handle(Event.ResourceChanged event) {
        resources.put(event.resource().id(), event.resource());
    }

    @Override
    public void handle(Event.ResourceDeleted event) {
        resources.remove(event.resource());
    }

    @Override
    public void handle(Event.FolderChanged event) {
        folders.put(event.folder().id(), event.folder());
    }

    @Override
    public void handle(Event.FolderDeleted event) {
        folders.remove(event.folder());
    }

    @Override
    public void handle(Event.HostChanged event) {
        hosts.put(event.host().id(), event.host());
    }

    @Override
    public void handle(Event.HostRemoved event) {
        hosts.remove(event.host());
    }

    @Override
    public void handle(Event.SessionChanged event) {
        Session session = event.session();
        sessions.remove(session.id());
        ended.remove(session.id());
        (session.state() == SessionState.ENDED ? ended : sessions).put(session.id(), session);
        if (session.state() == SessionState.ENDED) {
            LogTime end = session.status().since();
            bindings.computeIfPresent(
                    session.host(),
                    (host, found) -> new HostBinding(
                            host,
                            found.pool(),
                            found.owner(),
                            end.isAfter(found.used()) ? end : found.used(),
                            found.changed()));
        }
    }

    @Override
    public void handle(Event.ActionChanged event) {
        actions.put(event.action().id(), event.action());
    }

    @Override
    public void handle(Event.BindingChanged event) {
        bindings.put(event.binding().host(), event.binding());
    }

    @Override
    public void handle(Event.BindingRemoved event) {
        bindings.remove(event.host());
    }

    @Override
    public void handle(Event.CursorMoved event) {
        cursors.put(event.pool(), new StateImage.Cursor(event.pool(), event.host()));
    }

    @Override
    public void handle(Event.ScalingWatched event) {
        scalings.put(event.scaling().pool(), event.scaling());
    }

    @Override
    public void handle(Event.ScalingEased event) {
        scalings.remove(event.pool());
    }

    @Override
    public void handle(Event.ScalingAdvised event) {
        advice.add(event.advice());
    }

    @Override
    public void handle(Event.ScheduleChanged event) {
        schedules.put(event.schedule().id(), event.schedule());
    }

    @Override
    public void handle(Event.ScheduleDeleted event) {
        schedules.remove(event.schedule());
    }

    @Override
    public void handle(Event.NotificationRuleChanged event) {
        notificationRules.put(event.rule().id(), event.rule());
    }

    @Override
    public void handle(Event.NotificationRuleDeleted event) {
        notificationRules.remove(event.rule());
    }

    @Override
    public void handle(Event.NotificationChanged event) {
        notifications.put(event.notification().position(), event.notification());
    }

    @Override
    public void handle(Event.QueueEntryChanged event) {
        queue.put(event.entry().id(), event.entry());
    }

    @Override
    public void handle(Event.QueueLeft event) {
        QueueEntry entry = event.entry();
        queue.remove(entry.id());
        endedWaits.add(new EndedWait(entry.id(), entry.sessionRequest(), event.time(), event.outcome()));
        Duration kept = Duration.ofMinutes(15);
        endedWaits.removeIf(wait -> event.time().isAfter(wait.ended().plus(kept)));
    }

    @Override
    public void handle(Event.DecisionRecorded event) {
        decisions.put(event.decision().position(), event.decision());
    }
}
