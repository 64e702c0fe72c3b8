package io.usher.node.api.power;

import io.usher.core.decide.assignment.Demand;
import io.usher.core.forecast.AwaitedMachine;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.QueueMapping;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes queue entries with their positions and the machines that they wait for. Valid for one read. */
public final class QueueOutlook {

    private final BrokerView view;
    private final Map<QueueEntryId, Integer> positions;
    private final boolean hasMachines;
    private final List<Host> unhealthy;

    /** By what users ask for: the search reads every host of their pools, and most users ask for the same. */
    private final Map<List<Object>, Optional<Host>> awaited = new HashMap<>();

    public QueueOutlook(BrokerView view) {
        this.view = view;
        positions = QueueMapping.positions(view);
        unhealthy = positions.isEmpty()
                ? List.of()
                : view.hosts().stream()
                        .filter(host -> !host.isHealthy() && !host.isLost())
                        .toList();
        hasMachines = !positions.isEmpty()
                && view.hosts().stream().anyMatch(host -> host.power().isPresent() && !host.isReady());
    }

    public io.usher.proto.v1.QueueEntry describe(QueueEntry entry) {
        var described = QueueMapping.toProto(entry, positions.getOrDefault(entry.id(), 0)).toBuilder()
                .setHostsUnhealthy(isAnyUnhealthy(entry))
                .build();
        return awaited(entry)
                .map(host -> host.powerState() == PowerState.FAILED
                        ? described.toBuilder()
                                .setFailedHost(Names.of(host.id()))
                                .build()
                        : described.toBuilder()
                                .setStartingHost(Names.of(host.id()))
                                .setCreating(isNew(host))
                                .build())
                .orElse(described);
    }

    private static boolean isNew(Host host) {
        return host.isFromTemplate()
                && (host.powerState() == PowerState.DELETING
                        || host.cloned()
                                .filter(clone -> clone.stage() == CloneStage.PROVEN)
                                .isEmpty());
    }

    private boolean isAnyUnhealthy(QueueEntry entry) {
        return !unhealthy.isEmpty()
                && Demand.of(view, entry)
                        .filter(demand -> unhealthy.stream().anyMatch(host -> serves(host, demand)))
                        .isPresent();
    }

    private static boolean serves(Host host, Demand demand) {
        return demand.ownHost().map(host.id()::equals).orElseGet(() -> demand.fits(host));
    }

    private Optional<Host> awaited(QueueEntry entry) {
        if (!hasMachines) {
            return Optional.empty();
        }
        return Demand.of(view, entry)
                .flatMap(demand -> awaited.computeIfAbsent(
                        List.of(demand.ownHost(), demand.pools(), demand.labels()),
                        same -> AwaitedMachine.of(view, entry)));
    }
}
