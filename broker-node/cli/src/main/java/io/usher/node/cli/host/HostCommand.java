package io.usher.node.cli.host;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClosingOptions;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.HealthText;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.SettingsText;
import io.usher.node.cli.output.table.HoldText;
import io.usher.node.cli.output.table.HostTable;
import io.usher.node.cli.power.HostPowerCommands;
import io.usher.node.cli.schema.SettingOptions;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.DescribeHostRequest;
import io.usher.proto.v1.DescribeHostResponse;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListHostsResponse;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.Power;
import io.usher.proto.v1.RequestActionsRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for hosts. Hosts with an agent are not created here: their agents register them. */
@Command(name = "host", mixinStandardHelpOptions = true, description = "Manage hosts: the machines that run sessions.")
@Subcommands({
    HostAdd.class,
    HostCommand.ListAll.class,
    HostCommand.Get.class,
    HostCommand.Describe.class,
    HistoryCommand.OfHost.class,
    HostCheckCommand.class,
    HostTopCommand.class,
    HostEndJobsCommand.class,
    HostTrustCommand.class,
    HostCommand.Update.class,
    HostCommand.Drain.class,
    HostCommand.Enable.class,
    HostCommand.Disable.class,
    HostCommand.Reboot.class,
    HostPowerCommands.Start.class,
    HostPowerCommands.Stop.class,
    HostPowerCommands.Reset.class,
    HostMove.class,
    HostCommand.Remove.class
})
public final class HostCommand extends CommandGroup {

    private static void printHints(Host host, Printer printer) {
        HealthText.printProblems(List.of(host), printer);
        if (host.hasTrust() && printer.isForPeople()) {
            printer.line("");
            HostTrustCommand.describe(host.getTrust()).forEach(printer::line);
        }
        Stream.concat(HoldText.hint(host).stream(), HostTable.helperHint(host).stream())
                .filter(hint -> printer.isForPeople())
                .forEach(hint -> {
                    printer.line("");
                    printer.line(hint);
                });
    }

    /** Shows hosts. */
    @Command(
            name = "list",
            description = "Show hosts, all or those of a pool.",
            footer = {"  usher host list", "  usher host list --pool office -o wide", "  usher host list --state lost"})
    static final class ListAll extends ReadCommand {
        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Only hosts of this pool.")
        private Optional<String> pool = Optional.empty();

        @Option(
                names = "--state",
                paramLabel = "STATE",
                converter = WordConverter.HostState.class,
                completionCandidates = WordConverter.HostState.class,
                description = "Only hosts in this state: ${COMPLETION-CANDIDATES}.")
        private Optional<Host.State> state = Optional.empty();

        @Option(
                names = "--power",
                paramLabel = "STATE",
                converter = WordConverter.PowerState.class,
                completionCandidates = WordConverter.PowerState.class,
                description = "Only hosts whose machine is in this state: ${COMPLETION-CANDIDATES}.")
        private Optional<Power.State> power = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListHostsResponse response = pages.read(
                    broker,
                    HostServiceGrpc.getListHostsMethod(),
                    ListHostsRequest.newBuilder()
                            .setPool(pool.orElse(""))
                            .setState(state.orElse(Host.State.STATE_UNSPECIFIED))
                            .setPowerState(power.orElse(Power.State.STATE_UNSPECIFIED))
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getHostsList(), HostTable.at(now()));
            HealthText.printProblems(response.getHostsList(), printer);
            if (response.getHostsCount() == 0 && state.isEmpty() && power.isEmpty() && printer.isForPeople()) {
                printNote("No hosts are registered"
                        + pool.map(name -> " in " + name).orElse("")
                        + ": agents register them when they start; see 'usher config sample agent'");
            }
            return ExitCode.DONE;
        }
    }

    /** Shows one host. */
    @Command(name = "get", description = "Show one host with all its details.", footer = "  usher host get h1")
    static final class Get extends ReadCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetHostResponse response = broker.call(
                    HostServiceGrpc.getGetHostMethod(),
                    GetHostRequest.newBuilder()
                            .setName(name)
                            .setConsistency(consistency())
                            .build());
            printer.one(response, response.getHost(), HostTable.at(now()));
            printHints(response.getHost(), printer);
            return ExitCode.DONE;
        }
    }

    /** Shows the settings in effect. */
    @Command(
            name = "describe",
            description = {
                "Show a host's effective settings and where each one is set.",
                "The most specific value applies: the host's, then the pool's, the site's and the default."
            },
            footer = "  usher host describe h1")
    static final class Describe extends ReadCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            DescribeHostResponse response = broker.call(
                    HostServiceGrpc.getDescribeHostMethod(),
                    DescribeHostRequest.newBuilder()
                            .setName(name)
                            .setConsistency(consistency())
                            .build());
            printer.one(response, response.getHost(), HostTable.at(now()));
            printHints(response.getHost(), printer);
            if (printer.isForPeople()) {
                printer.line("");
                printer.print(SettingsText.table(response, printer));
            }
            return ExitCode.DONE;
        }
    }

    /** Changes a host. */
    @Command(
            name = "update",
            description = "Change settings of a host. Only the given options change.",
            footer = {"  usher host update h1 --weight 200", "  usher host update h1 --label zone=east,gpu=yes"})
    public static final class Update extends HostUpdate {
        @Mixin
        private final SettingOptions settings = new SettingOptions(Host.getDescriptor());

        @Override
        Fields fill(Host.Builder host) {
            return settings.fill(host);
        }
    }

    /** Refuses new sessions. */
    @Command(
            name = "drain",
            description = "Stop new sessions on a host; users can still reconnect. This persists across restarts.",
            footer = {"  usher host drain h1", "  usher host drain h1 --until-restart"})
    public static final class Drain extends HostLogons {
        @Option(names = "--until-restart", description = "Only until the agent of the host restarts.")
        private boolean untilRestart;

        @Mixin
        private ClosingOptions closing;

        @Override
        LogonControl control() {
            return untilRestart ? LogonControl.LOGON_CONTROL_DRAIN_UNTIL_RESTART : LogonControl.LOGON_CONTROL_DRAIN;
        }

        @Override
        boolean belowMinimum() {
            return closing.belowMinimum();
        }
    }

    /** Accepts all logons. */
    @Command(
            name = "enable",
            description = "Let users log on to the host again, after drain or disable.",
            footer = "  usher host enable h1")
    public static final class Enable extends HostLogons {
        @Override
        LogonControl control() {
            return LogonControl.LOGON_CONTROL_ENABLED;
        }

        @Override
        boolean belowMinimum() {
            return false;
        }
    }

    /** Refuses all logons. */
    @Command(
            name = "disable",
            description = "Refuse all logons to the host, including reconnects. Running sessions continue.",
            footer = "  usher host disable h1")
    public static final class Disable extends HostLogons {
        @Mixin
        private ClosingOptions closing;

        @Override
        LogonControl control() {
            return LogonControl.LOGON_CONTROL_DISABLED;
        }

        @Override
        boolean belowMinimum() {
            return closing.belowMinimum();
        }
    }

    /** Reboots a host. */
    @Command(
            name = "reboot",
            description = {
                "Reboot a host. Its sessions end; drain it and log users off first.",
                "Requires host.reboot-command in the agent's configuration."
            },
            footer = "  usher host reboot h1 --yes")
    static final class Reboot extends DestructiveCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
        private String name;

        @Mixin
        private ActionRequest request;

        @Override
        public String question() {
            return "Reboot " + name + " and end its sessions?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            RequestActionsRequest.Builder asked = RequestActionsRequest.newBuilder()
                    .setKind(Action.Kind.KIND_REBOOT)
                    .setHost(name);
            return request.send(broker, printer, asked, now());
        }
    }

    /** Removes a host. */
    @Command(
            name = "remove",
            description = {
                "Remove a host from the site. Refused while it is up; its sessions end.",
                "Its certificate is revoked, so it needs a token to join again. If that is from another CA, revoke it"
                        + " there."
            },
            footer = "  usher host remove h1 --yes")
    static final class Remove extends DeleteCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    HostServiceGrpc.getDeleteHostMethod(),
                    name,
                    "Remove " + name + " and end its sessions?",
                    ChangeVerb.REMOVE,
                    "host");
        }
    }
}
