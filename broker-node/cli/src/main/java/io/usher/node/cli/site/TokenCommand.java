package io.usher.node.cli.site;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.NewJoinToken;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.GroupConverter;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.JoinTokenTable;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.ListCommand;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.CreateJoinTokenResponse;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.ListJoinTokensResponse;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The verbs for join tokens. */
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        description = "Manage join tokens, with which a machine or a user joins the site and gets a certificate.")
@Subcommands({TokenCommand.Create.class, TokenCommand.ListAll.class, TokenCommand.Revoke.class})
public final class TokenCommand extends CommandGroup {

    /** Creates a token. */
    @Command(
            name = "create",
            description = {
                "Create a join token and print it.",
                "Anyone who has it can join until it expires. It is shown only once; the site stores only a hash."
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
                description = "Pool of the hosts. Default: each host specifies its pool when it joins.")
        private Optional<String> pool = Optional.empty();

        @Option(
                names = "--group",
                paramLabel = "GROUP,...",
                split = ",",
                converter = GroupConverter.class,
                hideParamSyntax = true,
                description = "Groups of the user, for use in filtering rules and role grants.")
        private List<String> groups = List.of();

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                converter = WordConverter.RoleWord.class,
                completionCandidates = WordConverter.RoleWord.class,
                description = "Also grant the user this role: ${COMPLETION-CANDIDATES}.")
        private Optional<Role> role = Optional.empty();

        @Option(names = "--no-portal", description = "The gateways serve RDP clients only, and cannot sign users in.")
        private boolean noPortal;

        @Option(
                names = "--uses",
                paramLabel = "N",
                description = "Maximum number of uses. Default: unlimited; 1 for a user.")
        private int uses;

        @Option(
                names = "--for",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long it is valid, up to 30d. Default: 1d.")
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
            NewJoinToken made = NewJoinToken.create(broker, token(broker));
            role.ifPresent(granted -> broker.call(
                    RoleServiceGrpc.getGrantRoleMethod(),
                    GrantRoleRequest.newBuilder()
                            .setRole(granted)
                            .setIdentity("cn:" + user.orElseThrow())
                            .build()));
            printer.summary(ChangeVerb.CREATE, describe(made.response().getJoinToken()));
            print(made.response(), made.text(), printer);
            if (purpose == Purpose.PURPOSE_HOST && (printer.isForPeople() || printer.printsSummary()) && !isDryRun()) {
                PrintWriter err = spec().commandLine().getErr();
                err.println("On each host, as root:");
                err.println("  " + NewJoinToken.HOST_INSTALL_COMMAND);
                err.println("  usher host join TOKEN" + (pool.isPresent() ? "" : " --pool POOL"));
                err.flush();
            }
            return ExitCode.DONE;
        }

        private String describe(JoinToken token) {
            return "a join token for " + user.map(name -> "user " + name).orElse(Wording.word(purpose) + "s")
                    + role.map(granted -> " with role " + Wording.word(granted)).orElse("")
                    + ", valid until " + Wording.time(token.getExpireTime());
        }

        private JoinToken token(BrokerClient broker) {
            JoinToken.Builder token = JoinToken.newBuilder()
                    .setPurpose(purpose)
                    .setPool(pool.orElse(""))
                    .setUser(user.orElse(""))
                    .addAllGroups(groups)
                    .setNoPortal(noPortal)
                    .setMaxUses(uses);
            life.ifPresent(time -> token.setExpireTime(Timestamps.fromMillis(logTime(broker) + time.toMillis())));
            return token.build();
        }

        /** Tokens expire by log time, which this machine's clock may not agree with. */
        private static long logTime(BrokerClient broker) {
            BrokerStatus status = broker.call(
                            ClusterServiceGrpc.getGetBrokerStatusMethod(), GetBrokerStatusRequest.getDefaultInstance())
                    .getStatus();
            return Timestamps.toMillis(status.getLogTime());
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
            description = "Show the join tokens, who joined with them, and when they expire.",
            footer = "  usher token list")
    static final class ListAll extends ListCommand {
        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    EnrollmentServiceGrpc.getListJoinTokensMethod(),
                    ListJoinTokensResponse::getJoinTokensList,
                    JoinTokenTable.view(now()));
        }
    }

    /** Ends a token. */
    @Command(
            name = "revoke",
            description = "Revoke a join token. Machines and users that already joined with it are not affected.",
            footer = "  usher token revoke 812-0 --yes")
    static final class Revoke extends DeleteCommand {
        @Parameters(
                paramLabel = "TOKEN",
                converter = NameConverter.JoinToken.class,
                description = "Id of the token, as 'usher token list' shows it.")
        private String name = "";

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    EnrollmentServiceGrpc.getRevokeJoinTokenMethod(),
                    name,
                    "Revoke " + name + "?",
                    ChangeVerb.REVOKE,
                    "join token");
        }
    }
}
