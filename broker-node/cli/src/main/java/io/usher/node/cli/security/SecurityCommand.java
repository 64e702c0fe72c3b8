package io.usher.node.cli.security;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSecuritySettingsResponse;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs for the security settings. */
@Command(
        name = "security",
        mixinStandardHelpOptions = true,
        description = "Show or change the security settings of the site.")
@Subcommands({SecurityCommand.Get.class, SecurityCommand.Update.class})
public final class SecurityCommand extends CommandGroup {

    private static final TableLayout<SecuritySettings> TABLE = new TableLayout<>(
            SecuritySettings::getName,
            List.of(
                    Column.of("STRICT", settings -> yesOrNo(settings.getStrict())),
                    Column.of("HOST-ACCOUNT-ROLES", settings -> yesOrNo(settings.getHostAccountRoles())),
                    Column.wide("VERIFY-AGENTLESS", settings -> yesOrNo(settings.getVerifyAgentlessHosts())),
                    Column.wide("CLOSE-TUNNELS", settings -> yesOrNo(settings.getCloseTunnels())),
                    Column.wide("PREVENT-LOCKOUTS", settings -> yesOrNo(settings.getPreventLockouts())),
                    Column.of("SIGN-IN-LIFETIME", settings -> Wording.span(settings.getSignInLifetime())),
                    Column.of("IDLE-TIMEOUT", settings -> Wording.timeout(true, settings.getSignInIdleTimeout())),
                    Column.of("RECORD-DAYS", settings -> Integer.toString(settings.getAccessRecordRetentionDays())),
                    Column.wide("GROUPS-FOLLOW-DOMAINS", settings -> yesOrNo(settings.getGroupsFollowDomains())),
                    Column.wide("RESTRICT-AUDITORS", settings -> yesOrNo(settings.getRestrictAuditors())),
                    Column.wide("PORTAL-URL", SecuritySettings::getPortalUrl),
                    Column.of("SECOND-FACTOR", settings -> settings.getSecondFactorRequired() ? "required" : "off"),
                    Column.wide("ENROLL-UNTIL", settings -> Wording.time(settings.getEnrollEndTime())),
                    Column.wide("EXEMPT", settings -> String.join(",", settings.getSecondFactorExemptNetworksList())),
                    Column.wide("CLAIMS", settings -> String.join(",", settings.getSecondFactorClaimsList())),
                    Column.wide("ETAG", SecuritySettings::getEtag)));

    private static String yesOrNo(boolean value) {
        return value ? "yes" : "no";
    }

    /** Shows the settings. */
    @Command(name = "get", description = "Show the security settings.", footer = "  usher security get")
    static final class Get extends ReadCommand {
        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetSecuritySettingsResponse response = broker.call(
                    SiteServiceGrpc.getGetSecuritySettingsMethod(),
                    GetSecuritySettingsRequest.newBuilder()
                            .setConsistency(consistency())
                            .build());
            printer.one(response, response.getSecuritySettings(), TABLE);
            return ExitCode.DONE;
        }
    }

    /** Changes the settings. */
    @Command(
            name = "update",
            description = "Change security settings. Only the given options change.",
            footer = {
                "  usher security update --strict",
                "  usher security update --second-factor required --enroll-until 2027-03-01",
                "  usher security update --sign-in-lifetime 10h --sign-in-idle-timeout 1h"
            })
    static final class Update extends ChangeCommand {
        @Option(
                names = "--strict",
                negatable = true,
                description = "Apply the security rules that new sites have. The manual lists what they change.")
        private Optional<Boolean> strict = Optional.empty();

        @Option(
                names = "--host-account-roles",
                negatable = true,
                description = "Give roles to users who sign in with a host account, although root on any host can"
                        + " create one.")
        private Optional<Boolean> hostAccountRoles = Optional.empty();

        @Option(
                names = "--verify-agentless-hosts",
                negatable = true,
                description = "Record the certificates of agentless hosts, and refuse unproven changes.")
        private Optional<Boolean> verifyAgentlessHosts = Optional.empty();

        @Option(
                names = "--prevent-lockouts",
                negatable = true,
                description = "Require --allow-lockout for a revocation that locks everyone out.")
        private Optional<Boolean> preventLockouts = Optional.empty();

        @Option(
                names = "--close-tunnels",
                negatable = true,
                description = "Close an RDP client's tunnel when its sign-in ends or its account is disabled.")
        private Optional<Boolean> closeTunnels = Optional.empty();

        @Option(
                names = "--sign-in-lifetime",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long a sign-in lasts at most, 5m to 30d.")
        private Optional<Duration> lifetime = Optional.empty();

        @Option(
                names = "--sign-in-idle-timeout",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long a sign-in lasts without use, 5m to 30d; 0s for no limit.")
        private Optional<Duration> idleTimeout = Optional.empty();

        @Option(
                names = "--access-record-retention",
                paramLabel = "DAYS",
                description = "Number of days for which the access record is kept, 1 to 3660.")
        private Optional<Integer> retention = Optional.empty();

        @Option(
                names = "--groups-follow-domains",
                negatable = true,
                description = "Treat the domains of groups like those of users, also where that grants access.")
        private Optional<Boolean> groupsFollowDomains = Optional.empty();

        @Option(
                names = "--restrict-auditors",
                negatable = true,
                description = "Show sign-ins and decisions only to auditors who also have the role reporter.")
        private Optional<Boolean> restrictAuditors = Optional.empty();

        @Option(
                names = "--portal-url",
                paramLabel = "URL",
                description = "Address of the portal in the link of 'usher console', such as https://desk.example.net;"
                        + " empty for none.")
        private Optional<String> portalUrl = Optional.empty();

        @Mixin
        private SecondFactorOptions secondFactor;

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            SecuritySettings.Builder settings = SecuritySettings.newBuilder().setName("securitySettings");
            Fields fields = new Fields()
                    .set("strict", strict, settings::setStrict)
                    .set("host_account_roles", hostAccountRoles, settings::setHostAccountRoles)
                    .set("verify_agentless_hosts", verifyAgentlessHosts, settings::setVerifyAgentlessHosts)
                    .set("close_tunnels", closeTunnels, settings::setCloseTunnels)
                    .set("prevent_lockouts", preventLockouts, settings::setPreventLockouts)
                    .set("sign_in_lifetime", lifetime.map(Update::proto), settings::setSignInLifetime)
                    .set("sign_in_idle_timeout", idleTimeout.map(Update::proto), settings::setSignInIdleTimeout)
                    .set("groups_follow_domains", groupsFollowDomains, settings::setGroupsFollowDomains)
                    .set("restrict_auditors", restrictAuditors, settings::setRestrictAuditors)
                    .set("access_record_retention_days", retention, settings::setAccessRecordRetentionDays)
                    .set("portal_url", portalUrl.map(url -> url.replaceFirst("/$", "")), settings::setPortalUrl);
            secondFactor.addTo(fields, settings);
            UpdateSecuritySettingsResponse response =
                    update.send(broker, SiteServiceGrpc.getUpdateSecuritySettingsMethod(), settings, fields);
            printer.one(response, response.getSecuritySettings(), TABLE);
            printer.summary(ChangeVerb.UPDATE, "the security settings");
            return ExitCode.DONE;
        }

        private static com.google.protobuf.Duration proto(Duration duration) {
            return Durations.fromMillis(duration.toMillis());
        }
    }
}
