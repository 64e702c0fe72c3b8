package io.usher.node.api.agent;

import io.usher.core.command.ReportInventory;
import io.usher.core.decide.assignment.Access;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.LaunchFailureCause;
import io.usher.core.model.session.LaunchOrder;
import io.usher.core.model.session.OpenResources;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.Launch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Maps what agents exchange with session helpers. Their reports come from processes of users, so whatever is malformed
 * or too large is left out: refusing the inventory would lose the host.
 */
final class HelperMessages {

    /** Maximum size of all reports in one inventory, so that it fits into an entry of the log. */
    static final int MAX_REPORT_BYTES = 512 << 10;

    private static final EnumMapping<LaunchOrder.Kind, Launch.Kind> KINDS =
            EnumMapping.of(LaunchOrder.Kind.class, Launch.Kind.class, "KIND_");

    private HelperMessages() {}

    /** Whether any entry has a report of a session helper. */
    static boolean hasReports(ConnectRequest.Inventory inventory) {
        return inventory.getEntriesList().stream()
                .anyMatch(entry -> entry.hasOpenResources() || entry.hasFailedLaunch());
    }

    /** Adds the reports of a message to the command that was read from it. */
    static ReportInventory withReports(ReportInventory command, ConnectRequest.Inventory inventory) {
        List<ConnectRequest.InventoryEntry> sent = inventory.getEntriesList();
        List<InventoryEntry> entries = new ArrayList<>(command.entries());
        // The smallest first, so that a user who sends large reports loses only their own.
        List<Integer> bySize = IntStream.range(0, sent.size())
                .boxed()
                .sorted(Comparator.comparingInt(i -> size(sent.get(i))))
                .toList();
        int room = MAX_REPORT_BYTES;
        for (int i : bySize) {
            room -= size(sent.get(i));
            if (room < 0) {
                break;
            }
            entries.set(i, entries.get(i).with(openResources(sent.get(i)), failedLaunch(sent.get(i))));
        }
        return command.with(entries);
    }

    /** Adds what is known of the causes of failed launches. */
    static ReportInventory withCauses(ReportInventory command, BrokerView view, FailureCauses causes) {
        if (!view.featureLevel().covers(FeatureLevel.OUTDATED_CLONES)) {
            return command;
        }
        return command.with(command.entries().stream()
                .map(entry -> entry.with(
                        entry.openResources(),
                        entry.failedLaunch()
                                .map(failed -> failed.with(causes.of(view, command.host(), failed.resource())))))
                .toList());
    }

    /** Adds the launch to the answer that admits a user. */
    static ConnectResponse.RedeemResult withLaunch(
            ConnectResponse.RedeemResult admitted,
            LaunchOrder order,
            Optional<LaunchFailureCause> cause,
            boolean applicationsOnly) {
        Launch.Builder launch = Launch.newBuilder()
                .setKind(KINDS.toProto(order.kind()))
                .setResource(Names.of(order.resource()))
                .setDisplayName(order.displayName())
                .setCommandLine(order.commandLine());
        cause.ifPresent(known -> launch.setFailureCause(SessionMapping.toProto(known)));
        return admitted.toBuilder()
                .setLaunch(launch)
                .setApplicationsOnly(applicationsOnly)
                .build();
    }

    /** Whether no enabled desktop is published from the pool of the host. */
    static boolean isApplicationsOnly(BrokerView view, HostId host) {
        Optional<PoolId> pool = view.host(host).map(Host::pool);
        return pool.isPresent()
                && view.resources().stream()
                        .filter(resource -> resource.kind() == ResourceKind.DESKTOP)
                        .filter(resource -> resource.settings().pools().contains(pool.get()))
                        .noneMatch(resource -> Access.effectiveState(view, resource) == ResourceState.ENABLED);
    }

    private static int size(ConnectRequest.InventoryEntry entry) {
        return entry.getOpenResources().getSerializedSize()
                + entry.getFailedLaunch().getSerializedSize();
    }

    private static Optional<OpenResources> openResources(ConnectRequest.InventoryEntry entry) {
        ConnectRequest.OpenResources open = entry.getOpenResources();
        return entry.hasOpenResources()
                ? Optional.of(new OpenResources(resources(open.getRunningList()), resources(open.getStartingList())))
                : Optional.empty();
    }

    private static List<ResourceId> resources(List<String> names) {
        return names.stream()
                .limit(OpenResources.MAX_RESOURCES)
                .flatMap(name -> ifValid(() -> Names.resource(name)).stream())
                .toList();
    }

    private static Optional<FailedLaunch> failedLaunch(ConnectRequest.InventoryEntry entry) {
        if (!entry.hasFailedLaunch()) {
            return Optional.empty();
        }
        ConnectRequest.FailedLaunch failed = entry.getFailedLaunch();
        return ifValid(() -> new FailedLaunch(
                new Fence(LogPosition.parse(failed.getFence())),
                Names.resource(failed.getResource()),
                failed.hasExitCode() ? OptionalInt.of(failed.getExitCode()) : OptionalInt.empty(),
                Identifier.sanitizeText(failed.getError(), FailedLaunch.MAX_ERROR)));
    }

    private static <T> Optional<T> ifValid(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (IllegalArgumentException e) {
            // Not logged: any user could fill the log.
            return Optional.empty();
        }
    }
}
