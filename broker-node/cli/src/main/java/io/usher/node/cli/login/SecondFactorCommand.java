package io.usher.node.cli.login;

import com.google.protobuf.util.Structs;
import com.google.protobuf.util.Values;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.UserConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.ListSecondFactorsRequest;
import io.usher.proto.v1.ListSecondFactorsResponse;
import io.usher.proto.v1.ResetSecondFactorsRequest;
import io.usher.proto.v1.ResetSecondFactorsResponse;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.UserSecondFactors;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs for the second factors of users. */
@Command(
        name = "second-factor",
        mixinStandardHelpOptions = true,
        description = "Show and reset the authenticator apps and passkeys of users. 'usher security"
                + " update' requires them.")
@Subcommands({SecondFactorCommand.ListAll.class, SecondFactorCommand.Reset.class})
public final class SecondFactorCommand extends CommandGroup {

    private static final TableLayout<UserSecondFactors> TABLE = new TableLayout<>(
            UserSecondFactors::getUser,
            List.of(
                    Column.of("USER", UserSecondFactors::getUser),
                    Column.of("APP", own -> own.getTotp() ? "yes" : "no"),
                    Column.of("PASSKEYS", own -> Integer.toString(own.getPasskeys())),
                    Column.of("WRONG-CODES", own -> Integer.toString(own.getWrongCodes())),
                    Column.of("LOCKED-UNTIL", own -> Wording.time(own.getUnlockTime())),
                    Column.of("LINK-EXPIRES", own -> Wording.time(own.getLinkExpireTime()))));

    /** Lists users. */
    @Command(
            name = "list",
            description = "Show the users who have a second factor or were reset.",
            footer = {"  usher second-factor list", "  usher second-factor list --user alice"})
    static final class ListAll extends ReadCommand {
        @Option(names = "--user", paramLabel = "USER", converter = UserConverter.class, description = "Only this user.")
        private Optional<String> user = Optional.empty();

        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListSecondFactorsResponse response = pages.read(
                    broker,
                    SecondFactorServiceGrpc.getListSecondFactorsMethod(),
                    ListSecondFactorsRequest.newBuilder()
                            .setConsistency(consistency())
                            .setUser(user.orElse(""))
                            .build());
            printer.list(response, response.getUsersList(), TABLE);
            return ExitCode.DONE;
        }
    }

    /** Resets a user. */
    @Command(
            name = "reset",
            description = {
                "Remove a user's second factors, sign the user out, and print a link for"
                        + " enrolling one. Also for new users.",
                "The link works once, for three days, together with the user's password."
            },
            footer = "  usher second-factor reset alice --url https://desk.example --yes")
    static final class Reset extends DestructiveCommand {
        @Parameters(paramLabel = "USER", converter = UserConverter.class, description = "The user.")
        private String user = "";

        @Option(
                names = "--url",
                paramLabel = "URL",
                converter = ConsoleCommand.PortalAddress.class,
                description = "Address at which the user opens the portal. Default: the site's portal URL.")
        private Optional<String> url = Optional.empty();

        @Spec
        private CommandSpec command;

        @Override
        public String question() {
            return "Remove the second factors of " + user + "?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            String portal = url.orElseGet(() -> portalOfSite(broker));
            String secret = SignInToken.create().substring(SignInToken.PREFIX.length());
            ResetSecondFactorsResponse response = broker.call(
                    SecondFactorServiceGrpc.getResetSecondFactorsMethod(),
                    ResetSecondFactorsRequest.newBuilder()
                            .setUser(user)
                            .setLinkSecret(secret)
                            .build());
            if (!isDryRun()) {
                String link = portal + "/#enroll=" + secret;
                if (printer.isForPrograms()) {
                    printer.message(response, Structs.of("link", Values.of(link)));
                } else {
                    printer.line(link);
                }
            }
            printer.summary(ChangeVerb.RESET, "the second factors of " + user);
            return ExitCode.DONE;
        }

        private String portalOfSite(BrokerClient broker) {
            return ConsoleCommand.portalOfSite(broker)
                    .orElseThrow(() -> new ParameterException(
                            command.commandLine(), "the site has no portal name or address; give --url"));
        }

        @Override
        public OutputFormat defaultFormat() {
            return OutputFormat.TABLE;
        }
    }
}
