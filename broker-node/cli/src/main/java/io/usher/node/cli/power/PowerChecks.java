package io.usher.node.cli.power;

import io.usher.node.cli.PageReader;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Binding;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListBindingsRequest;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.UpdatePoolRequest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Catches power settings that would destroy personal desktops, or have no effect. */
public final class PowerChecks {
    private static final int MAX_NAMED = 10;
    private static final Set<String> SCALING_FIELDS =
            Set.of("auto_power", "min_running_hosts", "spare_seats", "scheduled_minimums");

    private PowerChecks() {}

    /** Asks before an update that makes a pool reset hosts that have owners. A dry run only names them. */
    public static void confirmResets(
            ClientCommand command, Confirmation confirmation, BrokerClient broker, UpdatePoolRequest request) {
        boolean switchesOn = request.getPool().getResetAfterLogOff()
                && request.getUpdateMask().getPathsList().contains("reset_after_log_off")
                && !current(broker, request).getResetAfterLogOff();
        List<String> hosts =
                switchesOn ? personalMachines(broker, request.getPool().getName()) : List.of();
        if (hosts.isEmpty()) {
            return;
        }
        String what = "the dedicated hosts " + hosts.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (hosts.size() > MAX_NAMED ? " and " + (hosts.size() - MAX_NAMED) + " more" : "")
                + ", erasing their owners' files";
        if (broker.settings().isDryRun()) {
            warn(command, "this would reset " + what);
        } else {
            confirmation.require(command, "would reset " + what, "Reset " + what + "?");
        }
    }

    private static List<String> personalMachines(BrokerClient broker, String pool) {
        PageReader pages = new PageReader();
        ListBindingsRequest bindings =
                ListBindingsRequest.newBuilder().setPool(pool).build();
        Set<String> owned =
                pages.read(broker, BindingServiceGrpc.getListBindingsMethod(), bindings).getBindingsList().stream()
                        .map(Binding::getHost)
                        .collect(Collectors.toSet());
        ListHostsRequest hosts = ListHostsRequest.newBuilder().setPool(pool).build();
        return pages.read(broker, HostServiceGrpc.getListHostsMethod(), hosts).getHostsList().stream()
                .filter(host -> !host.getMachine().isEmpty() && owned.contains(host.getName()))
                .map(host -> Wording.id(host.getName()))
                .toList();
    }

    /** Warns if an update sets minimums or spare seats in a pool that will not have auto-power. */
    public static void warnIfIneffective(ClientCommand command, BrokerClient broker, UpdatePoolRequest request) {
        List<String> fields = request.getUpdateMask().getPathsList();
        Pool wanted = request.getPool();
        if (lacksAutoPower(wanted) && fields.stream().anyMatch(SCALING_FIELDS::contains)) {
            Pool before = current(broker, request);
            if ((fields.contains("auto_power") || !before.getAutoPower())
                    && (fields.contains("template") || before.getTemplate().isEmpty())) {
                warnIfIneffective(command, Wording.id(wanted.getName()), wanted);
            }
        }
    }

    /** The same for a new pool. */
    public static void warnIfIneffective(ClientCommand command, String id, Pool pool) {
        if (lacksAutoPower(pool)) {
            warn(
                    command,
                    "the minimum of running hosts and the spare seats of pool " + id
                            + " have no effect without auto-power; turn it on with 'usher pool update " + id
                            + " --auto-power true'");
        }
    }

    private static boolean lacksAutoPower(Pool pool) {
        return !pool.getAutoPower()
                && pool.getTemplate().isEmpty()
                && (pool.getMinRunningHosts() > 0 || pool.getSpareSeats() > 0 || pool.getScheduledMinimumsCount() > 0);
    }

    private static Pool current(BrokerClient broker, UpdatePoolRequest update) {
        GetPoolRequest request =
                GetPoolRequest.newBuilder().setName(update.getPool().getName()).build();
        return broker.call(PoolServiceGrpc.getGetPoolMethod(), request).getPool();
    }

    private static void warn(ClientCommand command, String text) {
        command.printNote("warning: " + text);
    }
}
