package io.usher.node.cli.watch;

import io.usher.client.WatchCall;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.WatchStartOption;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.session.SessionCommand;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.WatchBrokersRequest;
import io.usher.proto.v1.WatchHostsRequest;
import io.usher.proto.v1.WatchSessionsRequest;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs that show changes as they happen, until they are interrupted. */
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        description = "Show changes as they happen, until interrupted. Fails over to another broker if needed.")
@Subcommands({WatchCommand.Sessions.class, WatchCommand.Hosts.class, WatchCommand.Brokers.class})
public final class WatchCommand extends CommandGroup {

    /** Shows changes of sessions. */
    @Command(
            name = "sessions",
            description = {
                "Show changes of sessions in log order, without gaps or repeats.",
                "With -o json, each line is a message. A message without events confirms that everything up to its"
                        + " revision has been shown."
            },
            footer = {
                "  usher watch sessions --user alice",
                "  usher watch sessions --state lost",
                "  usher watch sessions --after-revision 88 -o json | jq -c .events[]"
            })
    static final class Sessions extends ClientCommand {
        @Mixin
        private WatchStartOption beginning;

        @Mixin
        private SessionCommand.Shown shown;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            WatchedSessions view = new WatchedSessions(printer);
            broker.follow(WatchCall.of(
                    SessionServiceGrpc.getWatchSessionsMethod(),
                    WatchSessionsRequest.newBuilder()
                            .setAfterRevision(beginning.revision())
                            .setUser(shown.filter().user())
                            .setHost(shown.filter().host())
                            .setPool(shown.filter().pool())
                            .setResource(shown.resource())
                            .setState(shown.state())
                            .setClient(shown.client())
                            .build(),
                    printer.whileRead(view::show)));
            return ExitCode.DONE;
        }
    }

    /** Shows changes of hosts. */
    @Command(
            name = "hosts",
            description = "Show changes of hosts in log order, without gaps or repeats. Load reports count as changes.",
            footer = "  usher watch hosts --pool office")
    static final class Hosts extends ClientCommand {
        @Mixin
        private WatchStartOption beginning;

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Only hosts of this pool.")
        private Optional<String> pool = Optional.empty();

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            WatchedHosts view = new WatchedHosts(printer);
            broker.follow(WatchCall.of(
                    HostServiceGrpc.getWatchHostsMethod(),
                    WatchHostsRequest.newBuilder()
                            .setAfterRevision(beginning.revision())
                            .setPool(pool.orElse(""))
                            .build(),
                    printer.whileRead(view::show)));
            return ExitCode.DONE;
        }
    }

    /** Shows changes of brokers. */
    @Command(
            name = "brokers",
            description = "Show changes of brokers in log order, without gaps or repeats, including which one is"
                    + " the primary, and why.",
            footer = "  usher watch brokers")
    static final class Brokers extends ClientCommand {
        @Mixin
        private WatchStartOption beginning;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            WatchedBrokers view = new WatchedBrokers(printer);
            broker.follow(WatchCall.of(
                    BrokerServiceGrpc.getWatchBrokersMethod(),
                    WatchBrokersRequest.newBuilder()
                            .setAfterRevision(beginning.revision())
                            .build(),
                    printer.whileRead(view::show)));
            return ExitCode.DONE;
        }
    }
}
