package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.ReviewNotificationRule;
import io.usher.core.event.Event.NotificationChanged;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.StateImage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a rule raises is met and was met long enough, and is over before the same rule raises anything again. Keeps its
 * own record of what is open, from what was open where the history begins.
 */
final class NotificationsAreSentOnce implements Invariant {

    private final Map<NotificationRuleId, LogPosition> open = new TreeMap<>();
    private boolean hasBegun;

    @Override
    public void check(Transition t) {
        if (!hasBegun) {
            hasBegun = true;
            t.before()
                    .notifications()
                    .rules()
                    .forEach(rule -> rule.watch().raised().ifPresent(raised -> open.put(rule.id(), raised)));
        }
        for (NotificationChanged event : t.events(NotificationChanged.class)) {
            Notification sent = event.notification();
            if (!sent.position().equals(t.step().position())) {
                continue;
            }
            if (sent.isResolution()) {
                assertThat(open.remove(sent.rule())).isEqualTo(sent.incident());
            } else {
                assertThat(open.put(sent.rule(), sent.position())).isNull();
            }
            assertThat(sent.found()).isEqualTo(measure(t.before(), sent.condition()));
            if (t.step().command() instanceof ReviewNotificationRule) {
                assertThat(sent.found() > sent.condition().above()).isNotEqualTo(sent.isResolution());
                assertHeld(t, sent);
            }
        }
    }

    private static void assertHeld(Transition t, Notification sent) {
        NotificationRule before = t.before().notifications().rules().stream()
                .filter(rule -> rule.id().equals(sent.rule()))
                .findFirst()
                .orElseThrow();
        Duration hold = sent.condition().hold();
        long needed = sent.isResolution() ? Math.max(60_000, hold.toMillis()) : hold.toMillis();
        long since = before.watch().turned().orElse(sent.time()).epochMillis();
        // At the last time there is, nothing can be waited for any more.
        assertThat(sent.time().epochMillis() - since).isGreaterThanOrEqualTo(Math.min(needed, Long.MAX_VALUE - since));
    }

    private static int measure(StateImage image, NotificationCondition condition) {
        if (condition.measure().countsGateways()) {
            return (int) image.security().gateways().stream()
                    .filter(gateway -> condition.measure() == NotificationMeasure.DOWN_GATEWAYS
                            ? !gateway.isUp()
                            : !gateway.expiringCertificates(image.now()).isEmpty())
                    .count();
        }
        List<Host> hosts = image.hosts().stream()
                .filter(host -> condition.pool().map(host.pool()::equals).orElse(true))
                .toList();
        if (condition.measure() == NotificationMeasure.STOPPED_SCHEDULES) {
            return (int) image.schedules().stream()
                    .filter(schedule -> condition
                            .pool()
                            .map(schedule.settings().pool()::equals)
                            .orElse(true))
                    .filter(schedule -> schedule.progress().givenUp())
                    .count();
        }
        if (condition.measure() == NotificationMeasure.LOST_HOSTS) {
            return (int) hosts.stream()
                    .filter(host -> !host.isUp() && host.powerState() == PowerState.ON)
                    .count();
        }
        if (condition.measure() == NotificationMeasure.UNHEALTHY_HOSTS) {
            return (int) hosts.stream()
                    .filter(host -> host.isReady() && host.health().needsAttention())
                    .count();
        }
        if (condition.measure() == NotificationMeasure.FAILED_HOSTS) {
            return (int) hosts.stream()
                    .filter(host -> host.powerState() == PowerState.FAILED
                            || (host.isReady()
                                    && host.cloned().map(HostClone::stage).equals(Optional.of(CloneStage.FAILED))))
                    .count();
        }
        if (condition.measure() == NotificationMeasure.SESSIONS) {
            return hosts.stream()
                    .mapToInt(host -> Recount.taken(image, host.id()))
                    .sum();
        }
        return percentTaken(image, hosts);
    }

    private static int percentTaken(StateImage image, List<Host> hosts) {
        List<Host> open = hosts.stream()
                .filter(host -> host.settings().logonControl() == LogonControl.ENABLED)
                .filter(host -> !host.isLost() && host.powerState() != PowerState.FAILED)
                .filter(host -> host.powerState() != PowerState.ON
                        || (!host.status().load().draining() && host.isHealthy()))
                .toList();
        int taken = open.stream().mapToInt(host -> taken(image, host)).sum();
        int seats = open.stream()
                .mapToInt(host ->
                        isDedicated(image, host) || host.hasOwnersFiles() || NaivePlacement.isWrongKind(image, host)
                                ? 1
                                : Recount.seats(image, host))
                .sum();
        return seats > 0 ? 100 * taken / seats : hosts.isEmpty() ? 0 : 100;
    }

    /** A dedicated host is taken as a whole: by its owner, who may be away, or by whoever is there. */
    private static int taken(StateImage image, Host host) {
        int sessions = Recount.taken(image, host.id());
        boolean isOwned = NaiveBindings.isTaken(image, host.pool(), host.id());
        if (host.hasOwnersFiles() || NaivePlacement.isWrongKind(image, host)) {
            return 1;
        }
        return isDedicated(image, host) ? Math.min(1, sessions + (isOwned ? 1 : 0)) : sessions;
    }

    private static boolean isDedicated(StateImage image, Host host) {
        return NaiveBindings.mode(image, host.pool()) != DedicationMode.OFF;
    }
}
