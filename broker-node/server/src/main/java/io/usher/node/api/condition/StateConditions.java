package io.usher.node.api.condition;

import io.usher.core.model.LogTime;
import io.usher.core.state.BrokerView;
import io.usher.node.api.backup.BackupStatuses;
import io.usher.node.api.gateway.GatewayWarnings;
import io.usher.node.api.health.HealthWarnings;
import io.usher.node.api.power.PowerWarnings;
import io.usher.node.api.security.CredentialWarnings;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.section.MailSection;
import io.usher.node.siteconfig.section.NotificationsSection;
import io.usher.node.siteconfig.section.WebhookSection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The conditions that follow from the replicated state.
 *
 * @param disabled ids of the brokers that serve no clients
 */
public record StateConditions(List<Condition> found, List<String> disabled, PowerWarnings power) {
    /** Reads each host. */
    public static StateConditions of(BrokerView view, LogTime now) {
        return new StateConditions(
                Stream.of(
                                HealthWarnings.of(view),
                                GatewayWarnings.of(view),
                                SecurityWarnings.of(view),
                                ConditionType.CERTIFICATE.ofEach(CredentialWarnings.of(view, now)),
                                ConditionType.BACKUPS_NOT_SCHEDULED.ofEach(BackupStatuses.warnings(view)),
                                notificationsOff(view))
                        .flatMap(List::stream)
                        .toList(),
                view.brokers().stream()
                        .filter(broker -> !broker.settings().enabled())
                        .map(broker -> broker.id().value())
                        .toList(),
                PowerWarnings.of(view));
    }

    /** Tells an upgraded site of the setting. One without roles is a demo. */
    private static List<Condition> notificationsOff(BrokerView view) {
        Predicate<ConfigKey<?>> isSet = key -> view.config().find(key.name()).isPresent();
        boolean isUndecided = (isSet.test(MailSection.SERVER) || isSet.test(WebhookSection.URL))
                && !isSet.test(NotificationsSection.CONDITIONS)
                && !view.roles().grants().isEmpty();
        return isUndecided
                ? List.of(ConditionType.NOTIFICATIONS_OFF.of(
                        "problems are sent to the notification targets only if a rule"
                                + " covers them; run 'usher site config set notifications.conditions=true',"
                                + " or set it to false"))
                : List.of();
    }
}
