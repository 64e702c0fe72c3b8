package io.usher.node.cli.power;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.UpdatePoolRequest;
import java.util.List;
import java.util.Set;

/** Catches power settings that would have no effect. */
public final class PowerChecks {
    private static final Set<String> SCALING_FIELDS =
            Set.of("auto_power", "min_running_hosts", "spare_seats", "scheduled_minimums");

    private PowerChecks() {}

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

    /** The brokers accept any name as a template, and only its trial clone would fail. */
    public static void tryTemplateInDryRun(BrokerClient broker, UpdatePoolRequest request) {
        Pool pool = request.getPool();
        if (broker.settings().isDryRun() && !pool.getTemplate().isEmpty()) {
            List<String> problems = TemplateCommands.check(broker, pool.getName(), pool.getTemplate())
                    .getProblemsList();
            if (!problems.isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.NO,
                        "template " + pool.getTemplate() + " has failed its check",
                        String.join(", ", problems),
                        "correct its name, or the machine");
            }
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
