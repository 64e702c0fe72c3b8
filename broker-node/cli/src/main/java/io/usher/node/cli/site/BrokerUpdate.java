package io.usher.node.cli.site;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.BrokerTable;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.Broker;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.LogLevel;
import io.usher.proto.v1.RaisedLog;
import io.usher.proto.v1.UpdateBrokerRequest;
import io.usher.proto.v1.UpdateBrokerResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs that change what administrators set on a broker. */
final class BrokerUpdate {

    private BrokerUpdate() {}

    private static void send(BrokerClient broker, Printer printer, UpdateBrokerRequest request, Instant now) {
        UpdateBrokerResponse response = broker.call(BrokerServiceGrpc.getUpdateBrokerMethod(), request);
        printer.one(response, response.getBroker(), BrokerTable.at(now));
    }

    private static ExitCode disabled(BrokerClient broker, Printer printer, String name, boolean disabled, Instant now) {
        send(
                broker,
                printer,
                UpdateBrokerRequest.newBuilder()
                        .setBroker(Broker.newBuilder().setName(name).setDisabled(disabled))
                        .setUpdateMask(
                                com.google.protobuf.FieldMask.newBuilder().addPaths("disabled"))
                        .build(),
                now);
        printer.summary(disabled ? ChangeVerb.DISABLE : ChangeVerb.ENABLE, "broker " + Wording.id(name));
        return ExitCode.DONE;
    }

    /** Changes what is set. */
    @Command(
            name = "update",
            description = "Change settings of a broker. Only the given options change.",
            footer = {
                "  usher broker update b2 --description 'Rack 7' --priority 10",
                "  usher broker update b2 --failback-after 10m --alternate-addresses broker2.example:443",
                "  usher broker update b4 --standby true --stand-in-after 2m"
            })
    static final class Change extends ChangeCommand {
        @Parameters(paramLabel = "BROKER", converter = NameConverter.Broker.class, description = "The broker.")
        private String name;

        @Option(
                names = "--description",
                paramLabel = "TEXT",
                description = "Description, as free text of at most 512 characters.")
        private Optional<String> description = Optional.empty();

        @Option(
                names = "--priority",
                paramLabel = "N",
                description = {
                    "0 to 1000. After an election, the up-to-date broker with the highest priority becomes the"
                            + " primary.",
                    "A broker that comes back later regains leadership only with --failback-after. Default: 0."
                })
        private Optional<Integer> priority = Optional.empty();

        @Option(
                names = "--failback-after",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = {
                    "How long it must be stable, 1s to 24h, before it takes leadership back from a broker of",
                    "lower priority; 0s for never, the default."
                })
        private Optional<Duration> failbackAfter = Optional.empty();

        @Option(
                names = "--alternate-addresses",
                paramLabel = "ADDRESS,...",
                split = ",",
                hideParamSyntax = true,
                description = "Additional addresses for clients, host:port, at most 8. Replaces all alternate"
                        + " addresses.")
        private List<String> addresses = List.of();

        @Option(names = "--no-alternate-addresses", description = "Remove all alternate addresses.")
        private boolean noAddresses;

        @Option(
                names = "--standby",
                paramLabel = "BOOLEAN",
                arity = "1",
                description = {
                    "Whether it is a copy without a vote: true, false. The primary changes the group within seconds,",
                    "unless no majority would be running. A voting broker restarts inside its process to become a",
                    "standby. The site aims for as many votes as it has brokers that are not standbys."
                })
        private Optional<Boolean> standby = Optional.empty();

        @Option(
                names = "--stand-in-after",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = {
                    "How long a voting broker must be missing, 1s to 24h, before this one gets its vote as",
                    "long as it is a standby; 0s for the default, 30s. The missing broker comes back as a standby."
                })
        private Optional<Duration> standInAfter = Optional.empty();

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Broker.Builder changed = Broker.newBuilder().setName(name);
            Fields fields = new Fields()
                    .set("description", description, changed::setDescription)
                    .set("priority", priority, changed::setPriority)
                    .set("failback_after", failbackAfter.map(Change::proto), changed::setFailbackAfter)
                    .set("alternate_addresses", addresses(), changed::addAllAlternateAddresses)
                    .set("standby", standby, changed::setStandby)
                    .set("stand_in_after", standInAfter.map(Change::proto), changed::setStandInAfter);
            UpdateBrokerRequest request = update.request(BrokerServiceGrpc.getUpdateBrokerMethod(), changed, fields);
            send(broker, printer, request, now());
            printer.summary(ChangeVerb.UPDATE, "broker " + Wording.id(name));
            return ExitCode.DONE;
        }

        private Optional<List<String>> addresses() {
            return noAddresses ? Optional.of(List.of()) : Optional.of(addresses).filter(list -> !list.isEmpty());
        }

        private static com.google.protobuf.Duration proto(Duration duration) {
            return Durations.fromMillis(duration.toMillis());
        }
    }

    /** Lets it serve. */
    @Command(
            name = "enable",
            description = "Let a broker serve clients and agents again, and be the primary.",
            footer = "  usher broker enable b2")
    static final class Enable extends ChangeCommand {
        @Parameters(paramLabel = "BROKER", converter = NameConverter.Broker.class, description = "The broker.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            return disabled(broker, printer, name, false, now());
        }
    }

    /** Makes it refuse clients and agents. */
    @Command(
            name = "disable",
            description = {
                "Make a broker refuse clients and agents; they continue with another one.",
                "It still keeps a copy and votes, and is the primary only while no other broker can be. The primary"
                        + " cannot be disabled: promote another one first."
            },
            footer = "  usher broker disable b2")
    static final class Disable extends ChangeCommand {
        @Parameters(paramLabel = "BROKER", converter = NameConverter.Broker.class, description = "The broker.")
        private String name;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            return disabled(broker, printer, name, true, now());
        }
    }

    /** Changes its log level for a limited time. */
    @Command(
            name = "log-level",
            description = {
                "Change the log level of a running broker for a limited time; after that, its configuration"
                        + " applies again.",
                "The site stores the level, so that it applies after a restart, too. A later level replaces an"
                        + " earlier one."
            },
            footer = {
                "  usher broker log-level b2 debug",
                "  usher broker log-level b2 trace --category io.usher.node.peer --for 15m",
                "  usher broker log-level b2 --reset"
            })
    static final class Level extends ChangeCommand {
        @Parameters(
                index = "0",
                paramLabel = "BROKER",
                converter = NameConverter.Broker.class,
                description = "The broker.")
        private String name;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "LEVEL",
                converter = WordConverter.Level.class,
                completionCandidates = WordConverter.Level.class,
                description = "One of ${COMPLETION-CANDIDATES}.")
        private Optional<LogLevel> level = Optional.empty();

        @Option(
                names = "--category",
                paramLabel = "NAME",
                description = "Only messages of this package or class. Default: all.")
        private Optional<String> category = Optional.empty();

        @Option(
                names = "--for",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long, 1s to 7d. Default: 12h.")
        private Optional<Duration> lasting = Optional.empty();

        @Option(names = "--reset", description = "Return to the configured level.")
        private boolean reset;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (reset == level.isPresent()) {
                throw new ParameterException(spec().commandLine(), "give either a LEVEL or --reset");
            }
            Broker.Builder changed = Broker.newBuilder().setName(name);
            level.ifPresent(given -> {
                RaisedLog.Builder raised = RaisedLog.newBuilder().setLevel(given);
                category.ifPresent(raised::setCategory);
                lasting.map(time -> Durations.fromMillis(time.toMillis())).ifPresent(raised::setLasting);
                changed.setRaisedLog(raised);
            });
            send(
                    broker,
                    printer,
                    UpdateBrokerRequest.newBuilder()
                            .setBroker(changed)
                            .setUpdateMask(
                                    com.google.protobuf.FieldMask.newBuilder().addPaths("raised_log"))
                            .build(),
                    now());
            printer.summary(
                    reset ? ChangeVerb.RESET : ChangeVerb.SET,
                    "the log level of broker " + Wording.id(name)
                            + level.map(given -> " to " + Wording.word(given)).orElse(""));
            return ExitCode.DONE;
        }
    }
}
