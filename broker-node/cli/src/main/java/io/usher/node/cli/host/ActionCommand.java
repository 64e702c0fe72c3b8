package io.usher.node.cli.host;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.ActionTable;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.ListActionsRequest;
import io.usher.proto.v1.ListActionsResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs for actions. They begin with {@code usher session} and {@code usher host reboot}. */
@Command(
        name = "action",
        mixinStandardHelpOptions = true,
        description = "Show actions: requests to hosts, such as to log a user off, and their results.")
@Subcommands(ActionCommand.ListAll.class)
public final class ActionCommand extends CommandGroup {

    /** Shows actions. */
    @Command(
            name = "list",
            description = {
                "Show actions, all or those that match every given filter.",
                "DONE: the host did it. FAILED: the host could not, for the given reason. TIMED-OUT: no answer in"
                        + " time.",
                "GONE: the session or the host no longer exists."
            },
            footer = {"  usher action list --user alice", "  usher action list --state failed -o wide"})
    static final class ListAll extends ReadCommand {
        @Option(
                names = "--session",
                paramLabel = "SESSION",
                converter = NameConverter.Session.class,
                description = "Only actions for this session.")
        private Optional<String> session = Optional.empty();

        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "Only actions for this user's sessions.")
        private Optional<String> user = Optional.empty();

        @Option(
                names = "--host",
                paramLabel = "HOST",
                converter = NameConverter.Host.class,
                description = "Only actions on this host.")
        private Optional<String> host = Optional.empty();

        @Option(
                names = "--state",
                paramLabel = "STATE",
                converter = WordConverter.ActionState.class,
                completionCandidates = WordConverter.ActionState.class,
                description = "Only actions in this state: ${COMPLETION-CANDIDATES}.")
        private Optional<Action.State> state = Optional.empty();

        @Option(
                names = "--batch",
                paramLabel = "BATCH",
                description = "Only actions of this batch. Each command creates one batch.")
        private Optional<String> batch = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListActionsResponse response = pages.read(
                    broker,
                    ActionServiceGrpc.getListActionsMethod(),
                    ListActionsRequest.newBuilder()
                            .setSession(session.orElse(""))
                            .setUser(user.orElse(""))
                            .setHost(host.orElse(""))
                            .setState(state.orElse(Action.State.STATE_UNSPECIFIED))
                            .setBatch(batch.orElse(""))
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getActionsList(), ActionTable.at(now()));
            return ExitCode.DONE;
        }
    }
}
