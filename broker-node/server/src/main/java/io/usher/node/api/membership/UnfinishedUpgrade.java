package io.usher.node.api.membership;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.host.Host;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.telemetry.BuildVersion;
import io.usher.proto.v1.BrokerStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * What keeps a site from the highest feature level.
 *
 * @param level of the site
 * @param stragglers the connected gateways and hosts that run an earlier release, such as "host h1"
 */
public record UnfinishedUpgrade(FeatureLevel level, List<String> stragglers) {

    private static final int MAX_NAMED = 5;

    /** Reads each host, but only during an upgrade. */
    public static UnfinishedUpgrade of(BrokerView view) {
        if (!isUnderWay(view.featureLevel())) {
            return new UnfinishedUpgrade(view.featureLevel(), List.of());
        }
        String release = BuildVersion.text();
        Stream<String> gateways = view.gateways().all().stream()
                .filter(Gateway::isUp)
                .filter(gateway -> !BuildVersion.isAtLeast(gateway.profile().version(), release))
                .map(gateway -> "gateway " + gateway.id());
        Stream<String> hosts = view.hosts().stream()
                .filter(Host::isUp)
                .filter(host -> !BuildVersion.isAtLeast(
                        host.registration().capabilities().agentVersion().orElse(""), release))
                .map(host -> "host " + host.id());
        return new UnfinishedUpgrade(
                view.featureLevel(), Stream.concat(gateways, hosts).toList());
    }

    private static boolean isUnderWay(FeatureLevel level) {
        return level.covers(FeatureLevel.FLOOR) && !level.covers(FeatureLevel.highest());
    }

    /** Names the machines that the upgrade waits for. */
    public List<Condition> conditions(List<BrokerStatus> brokers) {
        List<String> older = brokers.stream()
                .filter(broker ->
                        broker.getHighestFeatureLevel() < FeatureLevel.highest().value())
                .map(broker ->
                        "broker " + broker.getBroker() + (broker.getError().isEmpty() ? "" : " (no answer)"))
                .toList();
        List<String> all = Stream.concat(older.stream(), stragglers.stream()).toList();
        if (!isUnderWay(level) || all.isEmpty()) {
            return List.of();
        }
        String named = String.join(", ", all.subList(0, Math.min(all.size(), MAX_NAMED)))
                + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
        return List.of(ConditionType.UPGRADE_UNFINISHED.of(new Problem(
                "the upgrade to " + BuildVersion.text() + " waits for " + named,
                "install it there" + (older.isEmpty() ? ", or finish now with 'usher site upgrade'" : ""))));
    }
}
