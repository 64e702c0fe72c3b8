package io.usher.node.cli.login;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.SignInTable;
import io.usher.proto.v1.ListSignInsRequest;
import io.usher.proto.v1.ListSignInsResponse;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.UnlockSignInRequest;
import io.usher.proto.v1.UnlockSignInResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for sign-ins at portals. */
@Command(
        name = "sign-in",
        mixinStandardHelpOptions = true,
        description = "Manage sign-ins at the portal and the console. 'usher sign-out' ends those of a user.")
@Subcommands({SignInCommand.ListAll.class, SignInCommand.Unlock.class})
public final class SignInCommand extends CommandGroup {

    /** Shows sign-ins. */
    @Command(
            name = "list",
            description = "Show who is signed in, since when and from where.",
            footer = {"  usher sign-in list", "  usher sign-in list --user alice"})
    static final class ListAll extends ReadCommand {
        @Option(
                names = "--user",
                paramLabel = "USER",
                converter = UserConverter.class,
                description = "Only sign-ins of this user.")
        private Optional<String> user = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListSignInsResponse response = pages.read(
                    broker,
                    SignInServiceGrpc.getListSignInsMethod(),
                    ListSignInsRequest.newBuilder()
                            .setConsistency(consistency())
                            .setUser(user.orElse(""))
                            .build());
            printer.list(response, response.getSignInsList(), SignInTable.at(now()));
            return ExitCode.DONE;
        }
    }

    /** Forgets a user's failed attempts. */
    @Command(
            name = "unlock",
            description = {
                "Let a user try again after too many wrong passwords.",
                "An account that the directory or a host has locked stays locked."
            },
            footer = {"  usher sign-in unlock alice", "  usher sign-in unlock alice --new-account"})
    static final class Unlock extends ChangeCommand {
        @Parameters(paramLabel = "USER", converter = UserConverter.class, description = "The user.")
        private String user = "";

        @Option(
                names = "--new-account",
                description = "Also link the name to the next account of the OpenID Connect provider that signs in"
                        + " under it, such as after the account was created again.")
        private boolean newAccount;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            UnlockSignInResponse response = broker.call(
                    SignInAttemptServiceGrpc.getUnlockSignInMethod(),
                    UnlockSignInRequest.newBuilder()
                            .setUser(user)
                            .setNewAccount(newAccount)
                            .build());
            printer.removed(response, user);
            printer.summary(ChangeVerb.UNLOCK, user);
            return ExitCode.DONE;
        }
    }
}
