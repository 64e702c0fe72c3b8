package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.notification.Delivery;
import io.usher.core.model.notification.DeliveryState;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRule;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.notification.NotificationWatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How rules stand in a site that begins with the state of another one. */
class NotificationImageTest {

    private static final NotificationRuleId LOST = new NotificationRuleId("lost");
    private static final NotificationCondition ANY = lostHostsAbove(0);
    private static final long NOTHING = 0;
    private static final Delivery DELIVERED = Delivery.NOT_TRIED.tried(DeliveryState.DELIVERED, "");
    private static final Delivery UNSENT = Delivery.NOT_TRIED;

    @Test
    void forgetsWhatWasRaisedAndNobodyHeardOf() {
        assertThat(raisedAnew(7, notification(7, 7, UNSENT))).isEmpty();
        assertThat(raisedAnew(NOTHING, notification(7, 7, UNSENT), notification(8, 7, UNSENT)))
                .isEmpty();
    }

    @Test
    void keepsRaisedWhatSomebodyWasToldOf() {
        assertThat(raisedAnew(7, notification(7, 7, DELIVERED))).contains(at(7));
        assertThat(raisedAnew(7)).as("told so long ago that it is not kept").contains(at(7));
    }

    @Test
    void staysRaisedUntilSomebodyWasToldThatItIsOver() {
        assertThat(raisedAnew(NOTHING, notification(7, 7, DELIVERED), notification(8, 7, UNSENT)))
                .contains(at(7));
        assertThat(raisedAnew(9, notification(7, 7, DELIVERED), notification(8, 7, UNSENT), notification(9, 9, UNSENT)))
                .contains(at(7));
        assertThat(raisedAnew(NOTHING, notification(7, 7, DELIVERED), notification(8, 7, DELIVERED)))
                .isEmpty();
    }

    @Test
    void beginsAnewWithAnotherCondition() {
        Notification over = new Notification(at(8), new LogTime(8), LOST, lostHostsAbove(5), 0, at(7), UNSENT);

        assertThat(raisedAnew(NOTHING, notification(7, 7, DELIVERED), over)).isEmpty();
    }

    /** And in every case: no time counts from before the backup, and nothing is left to deliver. */
    private static Optional<LogPosition> raisedAnew(long raised, Notification... latest) {
        NotificationWatch before = new NotificationWatch(
                raised == NOTHING ? Optional.empty() : Optional.of(at(raised)), Optional.of(new LogTime(10)));
        NotificationRule rule = new NotificationRule(LOST, ANY, before, at(1));

        NotificationImage anew = new NotificationImage(List.of(rule), List.of(latest)).withoutPending();

        assertThat(anew.latest()).noneMatch(Notification::isPending);
        NotificationWatch after = anew.rules().get(0).watch();
        assertThat(after.turned()).isEmpty();
        return after.raised();
    }

    private static Notification notification(long index, long incident, Delivery delivery) {
        return new Notification(at(index), new LogTime(index), LOST, ANY, 1, at(incident), delivery);
    }

    private static NotificationCondition lostHostsAbove(int above) {
        return new NotificationCondition(NotificationMeasure.LOST_HOSTS, Optional.empty(), above, Duration.ZERO);
    }

    private static LogPosition at(long index) {
        return new LogPosition(index, 0);
    }
}
