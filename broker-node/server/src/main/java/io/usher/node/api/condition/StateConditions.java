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
import java.util.List;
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
                                ConditionType.BACKUPS_NOT_SCHEDULED.ofEach(BackupStatuses.warnings(view)))
                        .flatMap(List::stream)
                        .toList(),
                view.brokers().stream()
                        .filter(broker -> !broker.settings().enabled())
                        .map(broker -> broker.id().value())
                        .toList(),
                PowerWarnings.of(view));
    }
}
