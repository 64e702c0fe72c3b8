package io.usher.node.cli.host;

import io.usher.client.WatchCall;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.WatchStartOption;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.ScalingTable;
import io.usher.proto.v1.ListScalingAdviceRequest;
import io.usher.proto.v1.ListScalingAdviceResponse;
import io.usher.proto.v1.ScalingServiceGrpc;
import io.usher.proto.v1.WatchScalingAdviceRequest;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs for advice on scaling. What pools want is set with {@code usher pool update}. */
@Command(
        name = "scaling",
        mixinStandardHelpOptions = true,
        description = "Show scaling advice for a provisioner: how many hosts each pool should have open.")
@Subcommands({ScalingCommand.ListAll.class, ScalingCommand.Follow.class})
public final class ScalingCommand extends CommandGroup {

    /** For which pools. */
    public static final class Filter {
        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Only advice for this pool.")
        private Optional<String> pool = Optional.empty();

        public String pool() {
            return pool.orElse("");
        }
    }

    /** Shows advice. */
    @Command(name = "list", description = "Show the latest advice.", footer = "  usher scaling list --pool office")
    static final class ListAll extends ReadCommand {
        @Mixin
        private Filter filter;

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListScalingAdviceResponse response = pages.readLatest(
                    broker,
                    ScalingServiceGrpc.getListScalingAdviceMethod(),
                    ListScalingAdviceRequest.newBuilder()
                            .setPool(filter.pool())
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getAdviceList(), ScalingTable.view());
            return ExitCode.DONE;
        }
    }

    /** Shows advice as it is given. */
    @Command(
            name = "watch",
            description = {
                "Show advice as it is given, without gaps or repeats, until interrupted.",
                "With -o json, each line is a message. A message without advice confirms that everything up to its"
                        + " revision has been shown."
            },
            footer = "  usher scaling watch -o json | my-provisioner")
    static final class Follow extends ClientCommand {
        @Mixin
        private WatchStartOption beginning;

        @Mixin
        private Filter filter;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ScalingTable view = new ScalingTable(printer);
            broker.follow(WatchCall.of(
                    ScalingServiceGrpc.getWatchScalingAdviceMethod(),
                    WatchScalingAdviceRequest.newBuilder()
                            .setAfterRevision(beginning.revision())
                            .setPool(filter.pool())
                            .build(),
                    printer.whileRead(view::show)));
            return ExitCode.DONE;
        }
    }
}
