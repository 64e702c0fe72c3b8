package io.usher.node.cli.host;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TemplateText;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.PoolTable;
import io.usher.node.cli.power.PowerChecks;
import io.usher.node.cli.power.TemplateCommands;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.ListCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreatePoolResponse;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.UpdatePoolRequest;
import io.usher.proto.v1.UpdatePoolResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs for pools. */
@Command(
        name = "pool",
        mixinStandardHelpOptions = true,
        description = "Manage pools: groups of interchangeable hosts, and their policies.")
@Subcommands({
    PoolCommand.Create.class,
    PoolCommand.Get.class,
    PoolCommand.ListAll.class,
    HistoryCommand.OfPool.class,
    PoolUsageCommand.class,
    PoolApplicationsCommand.class,
    PoolCommand.Update.class,
    PoolLogons.Drain.class,
    PoolLogons.Enable.class,
    PoolLogons.Disable.class,
    TemplateCommands.Check.class,
    TemplateCommands.Rollback.class,
    TemplateCommands.Resume.class,
    PoolCommand.Delete.class
})
public final class PoolCommand extends CommandGroup {

    /** Adds a pool. */
    @Command(
            name = "create",
            description = "Create a pool.",
            footer = {
                "  usher pool create office",
                "  usher pool create lab --method round-robin --max-sessions-per-host 20"
            })
    static final class Create extends ChangeCommand {
        @Parameters(paramLabel = "ID", converter = NameConverter.PoolId.class, description = "Id of the new pool.")
        private String id;

        @Mixin
        private final SettingOptions settings = new SettingOptions(Pool.getDescriptor());

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Pool.Builder pool = Pool.newBuilder();
            settings.fill(pool);
            CreatePoolResponse response = broker.call(
                    PoolServiceGrpc.getCreatePoolMethod(),
                    CreatePoolRequest.newBuilder().setPoolId(id).setPool(pool).build());
            PowerChecks.warnIfIneffective(this, id, response.getPool());
            printer.one(response, response.getPool(), PoolTable.settings());
            printer.summary(ChangeVerb.CREATE, "pool " + id);
            return ExitCode.DONE;
        }
    }

    /** Shows one pool. */
    @Command(
            name = "get",
            description = "Show one pool with all its settings.",
            footer = {"  usher pool get office", "  usher pool get office -o json"})
    static final class Get extends ReadCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetPoolResponse response = broker.call(
                    PoolServiceGrpc.getGetPoolMethod(),
                    GetPoolRequest.newBuilder()
                            .setName(name)
                            .setConsistency(consistency())
                            .build());
            printer.one(response, response.getPool(), PoolTable.view());
            if (printer.isForPeople()) {
                TemplateText.status(response.getPool()).forEach(printer::line);
            }
            return ExitCode.DONE;
        }
    }

    /** Shows all pools. */
    @Command(
            name = "list",
            description = "Show all pools.",
            footer = {"  usher pool list", "  usher pool list -o name"})
    static final class ListAll extends ListCommand {
        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    PoolServiceGrpc.getListPoolsMethod(), ListPoolsResponse::getPoolsList, PoolTable.list());
        }
    }

    /** Changes a pool. */
    @Command(
            name = "update",
            description = "Change settings of a pool. Only the given options change.",
            footer = {
                "  usher pool update office --method round-robin",
                "  usher pool update office --dedicated user --binding-unused 30d",
                "  usher pool update office --auto-power true --spare-seats 5",
                "  usher pool update lab --template kvm1:debian-xfce --max-machines 40",
                "  usher pool update office --counter-weights sessions=50,memory=200",
                "  usher pool update office --custom-counters licences=200,disk=50",
                "  usher pool update office --reconnect-match inherit --max-sessions-per-host inherit",
                "  usher pool update office --ticket-lifetime 45s --etag 88-0"
            })
    static final class Update extends ChangeCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Mixin
        private final SettingOptions settings = new SettingOptions(Pool.getDescriptor());

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Pool.Builder pool = Pool.newBuilder().setName(name);
            UpdatePoolRequest request =
                    update.request(PoolServiceGrpc.getUpdatePoolMethod(), pool, settings.fill(pool));
            PowerChecks.warnIfIneffective(this, broker, request);
            PowerChecks.tryTemplateInDryRun(broker, request);
            UpdatePoolResponse response = broker.call(PoolServiceGrpc.getUpdatePoolMethod(), request);
            printer.one(response, response.getPool(), PoolTable.settings());
            printer.summary(ChangeVerb.UPDATE, "pool " + Wording.id(name));
            return ExitCode.DONE;
        }
    }

    /** Removes a pool. */
    @Command(
            name = "delete",
            description = "Delete a pool. Refused while hosts or resources belong to it.",
            footer = "  usher pool delete lab --yes")
    static final class Delete extends DeleteCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    PoolServiceGrpc.getDeletePoolMethod(), name, "Delete " + name + "?", ChangeVerb.DELETE, "pool");
        }
    }
}
