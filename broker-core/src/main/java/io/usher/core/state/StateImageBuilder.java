package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.UsageHistory;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.session.Session;
import io.usher.core.state.answer.RememberedAnswer;
import java.util.List;
import java.util.Optional;

/** An image under construction. Every table is empty at first, or as in another image. */
public final class StateImageBuilder {

    LogPosition applied = LogPosition.NONE;
    LogTime now = LogTime.ZERO;
    Optional<Site> site = Optional.empty();
    List<BrokerProfile> brokers = List.of();
    SecurityImage security = SecurityImage.EMPTY;
    List<Pool> pools = List.of();
    List<Resource> resources = List.of();
    List<Folder> folders = List.of();
    List<Host> hosts = List.of();
    List<Session> sessions = List.of();
    List<Session> ended = List.of();
    List<Action> actions = List.of();
    List<HostBinding> bindings = List.of();
    List<StateImage.Cursor> cursors = List.of();
    List<PoolScaling> scalings = List.of();
    List<ScalingAdvice> advice = List.of();
    List<Schedule> schedules = List.of();
    WaitingImage waiting = WaitingImage.EMPTY;
    List<Decision> decisions = List.of();
    List<RememberedAnswer> answers = List.of();
    long answersDroppedEarly;
    NotificationImage notifications = NotificationImage.EMPTY;
    List<UsageHistory> usage = List.of();

    /** An empty image. */
    public StateImageBuilder() {}

    /** The same as another image. */
    public StateImageBuilder(StateImage image) {
        applied = image.applied();
        now = image.now();
        site = image.site();
        brokers = image.brokers();
        security = image.security();
        pools = image.pools();
        resources = image.resources();
        folders = image.folders();
        hosts = image.hosts();
        sessions = image.sessions();
        ended = image.ended();
        actions = image.actions();
        bindings = image.bindings();
        cursors = image.cursors();
        scalings = image.scalings();
        advice = image.advice();
        schedules = image.schedules();
        waiting = image.waiting();
        decisions = image.decisions();
        answers = image.answers();
        answersDroppedEarly = image.answersDroppedEarly();
        notifications = image.notifications();
        usage = image.usage();
    }

    public StateImageBuilder hosts(List<Host> value) {
        hosts = value;
        return this;
    }

    /** Replaces the sessions that have not ended. */
    public StateImageBuilder sessions(List<Session> others) {
        sessions = others;
        return this;
    }

    /** Forgets the answers that are kept for retries. */
    public StateImageBuilder withoutAnswers() {
        answers = List.of();
        answersDroppedEarly = 0;
        return this;
    }

    public StateImage build() {
        return new StateImage(
                applied,
                now,
                site,
                brokers,
                security,
                pools,
                resources,
                folders,
                hosts,
                sessions,
                ended,
                actions,
                bindings,
                cursors,
                scalings,
                advice,
                schedules,
                waiting,
                decisions,
                answers,
                answersDroppedEarly,
                notifications,
                usage);
    }
}
