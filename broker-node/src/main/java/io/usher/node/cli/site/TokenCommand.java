package io.usher.node.cli.site;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.NewJoinToken;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.GroupConverter;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.JoinTokenTable;
import io.usher.node.cli.setup.HelperPackages;
import io.usher.proto.v1.CreateJoinTokenResponse;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.ListJoinTokensRequest;
import io.usher.proto.v1.ListJoinTokensResponse;
import io.usher.proto.v1.RevokeJoinTokenRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for join tokens. */
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        description = "Join tokens: with one, a machine or a person joins the site and gets a certificate.",
        subcommands = {TokenCommand.Create.class, TokenCommand.ListAll.class, TokenCommand.Revoke.class})
public final class TokenCommand extends CommandGroup {

    /** Creates a token. */
    @Command(
            name = "create",
            description = {
                "Create a join token and print it: one line to copy to the machine or person that joins.",
                "Whoever has it can join until it ends. It is shown only now; the site keeps a hash."
            },
            footer = {
                "  usher token create broker --uses 2",
                "  usher token create host --pool office --for 8h",
                "  usher token create gateway",
                "  usher token create user alice --role admin"
            })
    static final class Create extends ChangeCommand {
        @Parameters(
                index = "0",
                paramLabel = "KIND",
                converter = WordConverter.Joining.class,
                completionCandidates = WordConverter.Joining.class,
                description = "Who joins: ${COMPLETION-CANDIDATES}.")
        private Purpose purpose = Purpose.PURPOSE_UNSPECIFIED;

        @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "Name of the user; for users only.")
        private Optional<String> user = Optional.empty();

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "Pool of the hosts. Without it each host names its own when it joins.")
        private Optional<String> pool = Optional.empty();

        @Option(
                names = "--group",
                paramLabel = "GROUP,...",
                split = ",",
                converter = GroupConverter.class,
                hideParamSyntax = true,
                description = "Groups of the user, which filtering rules and the role table can name.")
        private List<String> groups = List.of();

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                converter = WordConverter.RoleWord.class,
                completionCandidates = WordConverter.RoleWord.class,
                description = "Also grant the user this role: ${COMPLETION-CANDIDATES}.")
        private Optional<Role> role = Optional.empty();

        @Option(
                names = "--uses",
                paramLabel = "N",
                description = "How many may join with it. Default: any number; one for a user.")
        private int uses;

        @Option(
                names = "--for",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long it is good, up to 30d. Default: 1d.")
        private Optional<Duration> life = Optional.empty();

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            if (user.isPresent() != (purpose == Purpose.PURPOSE_USER)) {
                throw new ParameterException(
                        spec().commandLine(), "a token for a user needs a name, as in 'user alice'; others have none");
            }
            if (role.isPresent() && user.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "--role is for users");
            }
            NewJoinToken made = NewJoinToken.create(broker, token());
            role.ifPresent(granted -> broker.call(
                    RoleServiceGrpc.getGrantRoleMethod(),
                    GrantRoleRequest.newBuilder()
                            .setRole(granted)
                            .setIdentity("cn:" + user.orElseThrow())
                            .build()));
            print(made.response(), made.text(), printer);
            if (purpose == Purpose.PURPOSE_HOST && printer.isForPeople() && !isDryRun()) {
                PrintWriter err = spec().commandLine().getErr();
                err.println("On each host, as root:");
                err.println("  " + HelperPackages.INSTALL_COMMAND);
                err.println("  usher host join TOKEN" + (pool.isPresent() ? "" : " --pool POOL"));
                err.flush();
            }
            return ExitCode.DONE;
        }

        private JoinToken token() {
            JoinToken.Builder token = JoinToken.newBuilder()
                    .setPurpose(purpose)
                    .setPool(pool.orElse(""))
                    .setUser(user.orElse(""))
                    .addAllGroups(groups)
                    .setMaxUses(uses);
            life.ifPresent(time ->
                    token.setExpireTime(Timestamps.fromMillis(now().plus(time).toEpochMilli())));
            return token.build();
        }

        /** A dry run makes no token that could be used. */
        private void print(CreateJoinTokenResponse response, String text, Printer printer) {
            if (printer.isForPrograms() && !isDryRun()) {
                printer.message(
                        response,
                        Struct.newBuilder()
                                .putFields(
                                        "token",
                                        Value.newBuilder().setStringValue(text).build())
                                .build());
            } else if (printer.isForNames() && !isDryRun()) {
                printer.line(text);
            } else {
                printer.one(response, response.getJoinToken(), JoinTokenTable.view(now()));
                if (!isDryRun()) {
                    printer.line(text);
                }
            }
        }
    }

    /** Shows the tokens. */
    @Command(
            name = "list",
            description = "Show the join tokens, who joined with them, and how long they are good.",
            footer = "  usher token list")
    static final class ListAll extends ReadCommand {
        @Mixin
        private PageReader pages;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            ListJoinTokensResponse response = pages.read(
                    broker,
                    EnrollmentServiceGrpc.getListJoinTokensMethod(),
                    ListJoinTokensRequest.newBuilder()
                            .setConsistency(consistency())
                            .build());
            printer.list(response, response.getJoinTokensList(), JoinTokenTable.view(now()));
            return ExitCode.DONE;
        }
    }

    /** Ends a token. */
    @Command(
            name = "revoke",
            description = "End a join token at once. Those who joined with it stay.",
            footer = "  usher token revoke 812-0 --yes")
    static final class Revoke extends DestructiveCommand {
        @Parameters(
                paramLabel = "TOKEN",
                converter = NameConverter.JoinToken.class,
                description = "Id of the token, as 'usher token list' shows it.")
        private String name = "";

        @Override
        public String question() {
            return "Revoke " + name + "?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            printer.removed(
                    broker.call(
                            EnrollmentServiceGrpc.getRevokeJoinTokenMethod(),
                            RevokeJoinTokenRequest.newBuilder().setName(name).build()),
                    name);
            return ExitCode.DONE;
        }
    }
}
