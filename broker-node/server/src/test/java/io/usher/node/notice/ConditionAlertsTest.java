package io.usher.node.notice;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.NotificationMessages;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import io.usher.node.condition.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConditionAlertsTest {
    private static final ListedCondition DIRECTORY =
            listed(ConditionType.DIRECTORY_UNAVAILABLE, "gateways/g1", new Problem("no directory", "start it"));

    private final List<String> sent = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private Instant now = Instant.EPOCH;
    private final DeliveryHealth health = new DeliveryHealth(() -> now);
    private final ConditionAlerts alerts = new ConditionAlerts(
            new NotificationMessages(new SiteId("bremen"), new BrokerId("b1")), health.recording(message -> {
                sent.add(now.getEpochSecond() + " " + message.text());
                return failure;
            }));

    @Test
    void sendsWhatLastsOnceAndResolvesItAfterItHasStayedAway() {
        run(60, true, DIRECTORY, listed(ConditionType.DISK_SLOW, "slow"), listed(ConditionType.REDUNDANCY, "advice"));
        run(30, true);
        run(310, true, DIRECTORY, listed(ConditionType.REDUNDANCY, "advice"));
        run(100, false);

        assertThat(sent)
                .containsExactly(
                        "30 Problem in site bremen: no directory; start it",
                        "450 Resolved in site bremen: no directory");
    }

    @Test
    void aProblemIsNotResolvedWhileTheGatewayThatReportedItIsDown() {
        run(60, true, DIRECTORY);
        run(200, false, listed(ConditionType.GATEWAY_DOWN, "gateways/g1", new Problem("down", "")));
        assertThat(sent).hasSize(1);

        run(70, true, listed(ConditionType.GATEWAY_DOWN, "gateways/g2", new Problem("down", "")));
        assertThat(sent).contains("310 Resolved in site bremen: no directory");
    }

    @Test
    void backupsThatAreOffOrFailAreSent() {
        run(
                310,
                true,
                listed(ConditionType.BACKUPS_NOT_SCHEDULED, "off"),
                listed(ConditionType.BACKUP_FAILING, "full"));

        assertThat(sent).containsExactly("300 Problem in site bremen: full", "300 Problem in site bremen: off");
    }

    @Test
    void aSecondaryOrASiteThatHasNotOptedInSendsNothing() {
        run(600, false, DIRECTORY);
        assertThat(sent).isEmpty();
    }

    @Test
    void aFailedDeliveryIsAConditionUntilARetrySucceeds() {
        failure = Optional.of("the mail server refused the connection");
        run(60, true, DIRECTORY);
        assertThat(Condition.texts(health.conditions()))
                .singleElement()
                .asString()
                .contains(failure.get());

        failure = Optional.empty();
        run(600, true, DIRECTORY);
        assertThat(sent).hasSize(2).last().asString().startsWith("150 Problem");
        assertThat(health.conditions()).isEmpty();
    }

    private void run(int seconds, boolean mayRaise, ListedCondition... present) {
        for (int i = 0; i < seconds; i += 10) {
            alerts.update(List.of(present), mayRaise, now);
            now = now.plusSeconds(10);
        }
    }

    private static ListedCondition listed(ConditionType type, String text) {
        return listed(type, Condition.SITE, new Problem(text, ""));
    }

    private static ListedCondition listed(ConditionType type, String subject, Problem problem) {
        return new ListedCondition(type.of(subject, problem), List.of(subject), "", Instant.EPOCH);
    }
}
