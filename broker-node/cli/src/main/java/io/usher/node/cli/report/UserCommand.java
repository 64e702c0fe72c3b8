package io.usher.node.cli.report;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.proto.v1.KnownUser;
import io.usher.proto.v1.ListSignInProblemsRequest;
import io.usher.proto.v1.ListSignInProblemsResponse;
import io.usher.proto.v1.ListUsersRequest;
import io.usher.proto.v1.ListUsersResponse;
import io.usher.proto.v1.ReportServiceGrpc;
import io.usher.proto.v1.UserServiceGrpc;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs with which the help desk finds users. */
@Command(
        name = "user",
        mixinStandardHelpOptions = true,
        description = "List the users that the site knows of, or show why one cannot sign in.")
@Subcommands({UserCommand.ListAll.class, UserCommand.Problems.class})
public final class UserCommand extends CommandGroup {

    private static final TableLayout<KnownUser> TABLE = new TableLayout<>(
            KnownUser::getUser,
            List.of(
                    Column.of("USER", KnownUser::getUser),
                    Column.of("SIGNED-IN", user -> user.getSignedIn() ? "yes" : "no"),
                    Column.of("SESSIONS", user -> Integer.toString(user.getSessionCount())),
                    Column.of("APP", user -> user.getTotp() ? "yes" : "no"),
                    Column.of("PASSKEYS", user -> Integer.toString(user.getPasskeys()))));

    /** Lists users. */
    @Command(
            name = "list",
            description = "Show the users who have a session or a second factor, or have signed in recently.",
            footer = {"  usher user list --contains ali", "  usher user list --without-second-factor"})
    static final class ListAll extends ReadCommand {
        @Option(names = "--contains", paramLabel = "TEXT", description = "Only users whose name contains this text.")
        private Optional<String> contains = Optional.empty();

        @Option(names = "--without-second-factor", description = "Only users who have neither an app nor a passkey.")
        private boolean withoutSecondFactor;

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListUsersResponse response = pages.read(
                    broker,
                    UserServiceGrpc.getListUsersMethod(),
                    ListUsersRequest.newBuilder()
                            .setConsistency(consistency())
                            .setUserContains(contains.orElse(""))
                            .setWithoutSecondFactor(withoutSecondFactor)
                            .build());
            printer.list(response, response.getUsersList(), TABLE);
            return ExitCode.DONE;
        }
    }

    /** Shows failed attempts. */
    @Command(
            name = "problems",
            description = {
                "Show why a user cannot sign in or log on.",
                "Lists the failed and unfinished attempts and the crashed sessions since the latest sign-in, the"
                        + " newest first, within 7 days."
            },
            footer = "  usher user problems alice")
    static final class Problems extends ReadCommand {
        @Parameters(paramLabel = "USER", converter = UserConverter.class, description = "The user.")
        private String user = "";

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListSignInProblemsResponse response = broker.call(
                    ReportServiceGrpc.getListSignInProblemsMethod(),
                    ListSignInProblemsRequest.newBuilder()
                            .setConsistency(consistency())
                            .setUser(user)
                            .build());
            var layout = RowLayout.ofEvents(ZoneOffset.UTC);
            printer.list(response, response.getEventsList(), new TableLayout<>(layout.name(), layout.table()));
            new OmissionNotes(this::printNote).show(response.getOmissions(), response.getHeader());
            return ExitCode.DONE;
        }
    }
}
