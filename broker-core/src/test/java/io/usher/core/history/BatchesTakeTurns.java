package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.RunScheduleStep;
import io.usher.core.event.Event.ActionChanged;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.Event.ScheduleChanged;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleBatch;
import java.util.List;

/** A rolling schedule touches only its batch, and leaves it for other hosts only when it has come back. */
final class BatchesTakeTurns implements Invariant {

    @Override
    public void check(Transition t) {
        if (!(t.step().command() instanceof RunScheduleStep command)) {
            return;
        }
        for (ScheduleChanged event : t.events(ScheduleChanged.class)) {
            Schedule after = event.schedule();
            if (!after.settings().isRolling()) {
                assertThat(after.progress().batch()).isEmpty();
                continue;
            }
            List<HostId> batch = hostsOf(after);
            assertThat(batch).hasSizeLessThanOrEqualTo(after.settings().batchSize());
            t.events(HostChanged.class)
                    .forEach(
                            changed -> assertThat(batch).contains(changed.host().id()));
            t.events(ActionChanged.class)
                    .forEach(changed ->
                            assertThat(batch).contains(changed.action().host()));
            if (command.step() == after.settings().steps().size()
                    && !after.progress().givenUp()) {
                requireBack(t, after);
            }
        }
    }

    private static void requireBack(Transition t, Schedule after) {
        List<HostId> left = t.before().schedules().stream()
                .filter(schedule -> schedule.id().equals(after.id()))
                .flatMap(schedule -> hostsOf(schedule).stream())
                .toList();
        hostsOf(after).forEach(next -> assertThat(left).allMatch(host -> host.compareTo(next) < 0));
        List<Host> hosts = t.before().hosts().stream()
                .filter(host -> left.contains(host.id())
                        && host.pool().equals(after.settings().pool()))
                .toList();
        assertThat(hosts).allMatch(Host::isUp);
        assertThat(t.before().actions())
                .filteredOn(action -> action.isPending() && action.kind() == ActionKind.REBOOT)
                .noneMatch(action -> hosts.stream().anyMatch(host -> host.id().equals(action.host())));
    }

    private static List<HostId> hostsOf(Schedule schedule) {
        return schedule.progress().batch().map(ScheduleBatch::hosts).orElse(List.of());
    }
}
