package io.usher.node.cli.session;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.DecisionTable;
import io.usher.proto.v1.DecisionServiceGrpc;
import io.usher.proto.v1.ListDecisionsRequest;
import io.usher.proto.v1.ListDecisionsResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs for decisions. */
@Command(
        name = "decision",
        mixinStandardHelpOptions = true,
        description = "Show decisions: the reasons for assignments and refusals. The latest 4096 are kept.")
@Subcommands(DecisionCommand.ListAll.class)
public final class DecisionCommand extends CommandGroup {

    /** Shows decisions. */
    @Command(
            name = "list",
            description = "Show the latest decisions; 'usher explain' shows one in full.",
            footer = {
                "  usher decision list",
                "  usher decision list --user alice --resource writer",
                "  usher decision list --notices"
            })
    static final class ListAll extends ReadCommand {
        @Option(names = "--notices", description = "Only decisions in which a user or session limit was reached.")
        private boolean notices;

        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "Only decisions about this user.")
        private Optional<String> user = Optional.empty();

        @Option(
                names = "--resource",
                paramLabel = "RESOURCE",
                converter = NameConverter.Resource.class,
                description = "Only decisions about this resource.")
        private Optional<String> resource = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListDecisionsResponse response = pages.readLatest(
                    broker,
                    DecisionServiceGrpc.getListDecisionsMethod(),
                    ListDecisionsRequest.newBuilder()
                            .setOnlyNotices(notices)
                            .setUser(user.orElse(""))
                            .setResource(resource.orElse(""))
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getDecisionsList(), DecisionTable.view());
            return ExitCode.DONE;
        }
    }
}
