package io.usher.node.cli.site;

import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.option.DestructiveCommand;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.CallerTable;
import io.usher.node.cli.output.table.RoleGrantTable;
import io.usher.node.cli.security.LockoutOption;
import io.usher.node.cli.verb.ListCommand;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetCallerResponse;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.GrantRoleResponse;
import io.usher.proto.v1.ListRoleGrantsResponse;
import io.usher.proto.v1.RevokeRoleRequest;
import io.usher.proto.v1.RevokeRoleResponse;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.RoleServiceGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs for roles. */
@Command(
        name = "role",
        mixinStandardHelpOptions = true,
        description = "Manage roles, which define what an identity may do. An identity is a kind and a name, as in"
                + " cn:alice; * matches any characters.")
@Subcommands({RoleCommand.Grant.class, RoleCommand.Revoke.class, RoleCommand.ListAll.class, RoleCommand.WhoAmI.class})
public final class RoleCommand extends CommandGroup {

    /** Grants a role. */
    @Command(
            name = "grant",
            description = "Grant a role to an identity.",
            footer = {
                "  usher role grant admin cn:alice",
                "  usher role grant operator 'ou:operations'",
                "  usher role grant agent 'ou:agents'"
            })
    static final class Grant extends ChangeCommand {
        @Parameters(
                index = "0",
                paramLabel = "ROLE",
                converter = WordConverter.RoleWord.class,
                completionCandidates = WordConverter.RoleWord.class,
                description = "One of ${COMPLETION-CANDIDATES}.")
        private Role role = Role.ROLE_UNSPECIFIED;

        @Parameters(
                index = "1",
                paramLabel = "IDENTITY",
                description = "The identity: cn:NAME, ou:, o:, dns:, uri:, email:, oidc:, oidc-group: or oidc-sub:;"
                        + " user: or group: for people who sign in at a portal.")
        private String identity = "";

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GrantRoleResponse response = broker.call(
                    RoleServiceGrpc.getGrantRoleMethod(),
                    GrantRoleRequest.newBuilder()
                            .setRole(role)
                            .setIdentity(identity)
                            .build());
            // A dry run cannot know the revision that the grant would get.
            RoleGrant grant =
                    isDryRun() ? response.getGrant().toBuilder().clearRevision().build() : response.getGrant();
            printer.one(response, grant, RoleGrantTable.view());
            printer.summary(ChangeVerb.GRANT, "role " + RoleGrantTable.word(role) + " to " + identity);
            BrokerChanges.warn(spec(), response.getWarningsList());
            return ExitCode.DONE;
        }
    }

    /** Revokes a role. */
    @Command(
            name = "revoke",
            description = "Revoke a role from an identity, written exactly as 'usher role list' shows it.",
            footer = "  usher role revoke operator 'ou:operations' --yes")
    static final class Revoke extends DestructiveCommand {
        @Parameters(
                index = "0",
                paramLabel = "ROLE",
                converter = WordConverter.RoleWord.class,
                completionCandidates = WordConverter.RoleWord.class,
                description = "One of ${COMPLETION-CANDIDATES}.")
        private Role role = Role.ROLE_UNSPECIFIED;

        @Parameters(index = "1", paramLabel = "IDENTITY", description = "The identity, as 'usher role list' shows it.")
        private String identity = "";

        @Mixin
        private LockoutOption lockout;

        @Override
        public String question() {
            return "Revoke the role " + RoleGrantTable.word(role) + " from " + identity + "?";
        }

        @Override
        public ExitCode change(BrokerClient broker, Printer printer) {
            RevokeRoleRequest request = RevokeRoleRequest.newBuilder()
                    .setRole(role)
                    .setIdentity(identity)
                    .build();
            RevokeRoleResponse response =
                    broker.call(RoleServiceGrpc.getRevokeRoleMethod(), lockout.addTo(request, this));
            LockoutOption.warn(this, response.getWarningsList());
            printer.removed(response, RoleGrantTable.word(role) + " " + identity);
            printer.summary(ChangeVerb.REVOKE, "role " + RoleGrantTable.word(role) + " from " + identity);
            return ExitCode.DONE;
        }
    }

    /** Shows the table. */
    @Command(name = "list", description = "Show which identities have which roles.", footer = "  usher role list")
    static final class ListAll extends ListCommand {
        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    RoleServiceGrpc.getListRoleGrantsMethod(),
                    ListRoleGrantsResponse::getGrantsList,
                    RoleGrantTable.view());
        }
    }

    /** Shows the identity that the broker sees for the caller. */
    @Command(
            name = "whoami",
            description = "Show your identity as the broker sees it, and your roles.",
            footer = "  usher role whoami --cert alice.crt --key alice.key --ca ca.crt")
    static final class WhoAmI extends ClientCommand {
        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetCallerResponse response =
                    broker.call(RoleServiceGrpc.getGetCallerMethod(), GetCallerRequest.getDefaultInstance());
            printer.one(response, response.getCaller(), CallerTable.view());
            return ExitCode.DONE;
        }
    }
}
