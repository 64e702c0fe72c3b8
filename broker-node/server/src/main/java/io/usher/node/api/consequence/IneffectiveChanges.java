package io.usher.node.api.consequence;

import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.schedule.Schedule;
import io.usher.node.api.mapping.ScheduleOutlook;
import io.usher.proto.v1.Consequence.Kind;
import java.util.Optional;

/** Settings that are valid, and yet cannot work. They are not refused, since a settings file may have them. */
record IneffectiveChanges(Transition change, Findings found) {
    private static final Effect TOO_FEW_MACHINES =
            Effect.notice(Kind.KIND_INEFFECTIVE, "asks for more running hosts than the maximum of machines allows");
    private static final Effect PAST =
            Effect.notice(Kind.KIND_INEFFECTIVE, "sets a start that has passed, so the schedule will never run");

    void find() {
        change.events(Event.PoolChanged.class).forEach(event -> minimum(event.pool()));
        change.events(Event.ScheduleChanged.class).forEach(event -> start(event.schedule()));
    }

    private void minimum(Pool pool) {
        PowerPolicy policy = pool.settings().powerPolicy();
        int wanted = policy.timetable().minimums().stream()
                .map(ScheduledMinimum::hosts)
                .reduce(policy.minHosts(), Math::max);
        long possible = policy.maxMachines()
                + change.before().hostsOf(pool.id()).stream()
                        .filter(host -> !host.isFromTemplate())
                        .count();
        boolean isNew = change.before()
                .pool(pool.id())
                .filter(was -> was.settings().powerPolicy().equals(policy))
                .isEmpty();
        if (isNew && policy.template().isPresent() && wanted > possible) {
            found.add(TOO_FEW_MACHINES, "pools/" + pool.id(), wanted + " of " + possible + " in pool " + pool.id());
        }
    }

    private void start(Schedule schedule) {
        Optional<LogTime> start = schedule.settings().once();
        boolean isNew = change.before()
                .schedule(schedule.id())
                .filter(was -> was.settings().once().equals(start))
                .isEmpty();
        if (isNew && ScheduleOutlook.hasPassed(schedule.settings(), change.now())) {
            found.add(PAST, "schedules/" + schedule.id(), schedule.id().value());
        }
    }
}
