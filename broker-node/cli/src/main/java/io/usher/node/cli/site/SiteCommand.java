package io.usher.node.cli.site;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.InheritableLimit;
import io.usher.node.cli.option.LabelConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.TimeoutOptions;
import io.usher.node.cli.option.UserDomainOptions;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.table.SiteTable;
import io.usher.node.cli.security.SiteCertificateCommand;
import io.usher.node.cli.siteconfig.SiteConfigCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.ClientZone;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.OverLimitPolicy;
import io.usher.proto.v1.ReconnectMatch;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSiteResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs for the site itself. */
@Command(
        name = "site",
        mixinStandardHelpOptions = true,
        description = "Manage the site: its creation, site-wide settings, upgrade and recovery.")
@Subcommands({
    SiteCommand.Get.class,
    SiteCommand.Update.class,
    SiteConfigCommand.class,
    SharedAddressCommands.Set.class,
    SharedAddressCommands.Remove.class,
    SiteCertificateCommand.class,
    SiteUpgradeCommand.class,
    SettingsCommand.Export.class,
    SettingsCommand.Copy.class
})
public final class SiteCommand extends CommandGroup {

    /** Shows the site. */
    @Command(name = "get", description = "Show the settings of the site.", footer = "  usher site get")
    static final class Get extends ReadCommand {
        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            GetSiteResponse response = broker.call(
                    SiteServiceGrpc.getGetSiteMethod(),
                    GetSiteRequest.newBuilder().setConsistency(consistency()).build());
            printer.one(response, response.getSite(), SiteTable.view());
            if (printer.isForPeople()) {
                UnfinishedUpgradeNote.of(broker).ifPresent(printer::line);
            }
            return ExitCode.DONE;
        }
    }

    /** Changes the site. */
    @Command(
            name = "update",
            description = "Change settings of the site. Only the given options change.",
            footer = {
                "  usher site update --display-name 'Head office'",
                "  usher site update --host-lease 10s --lost-after 15s",
                "  usher site update --user-domains keep --domain-alias CORP=corp.example"
            })
    static final class Update extends ChangeCommand {
        @Option(names = "--display-name", paramLabel = "TEXT", description = "Display name of the site.")
        private Optional<String> displayName = Optional.empty();

        @Option(
                names = "--host-lease",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long an agent may accept users after a confirmed ping, 1s to 1h.")
        private Optional<Duration> hostLease = Optional.empty();

        @Option(
                names = "--lost-after",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "Time without contact after which a host is marked lost; at least 10% more than the"
                        + " lease, at most 2h.")
        private Optional<Duration> lostAfter = Optional.empty();

        @Option(
                names = "--user-session-limit",
                paramLabel = "N",
                description = "Maximum number of live sessions of one user in the site; 0 for no limit.")
        private Optional<Integer> userSessionLimit = Optional.empty();

        @Option(
                names = "--over-user-session-limit",
                paramLabel = "POLICY",
                converter = WordConverter.OverLimit.class,
                completionCandidates = WordConverter.OverLimit.class,
                description = "What happens at that limit: ${COMPLETION-CANDIDATES}.")
        private Optional<OverLimitPolicy> overUserSessionLimit = Optional.empty();

        @Option(
                names = "--reconnect-match",
                paramLabel = "MATCH",
                converter = WordConverter.Reconnect.class,
                completionCandidates = WordConverter.Reconnect.class,
                description = "How users are matched to their disconnected sessions, unless the pool sets it:"
                        + " ${COMPLETION-CANDIDATES}.")
        private Optional<ReconnectMatch> reconnectMatch = Optional.empty();

        @Option(
                names = "--host-weight",
                paramLabel = "N",
                converter = InheritableLimit.Converter.class,
                description = "Weight (share of the load) of a host, unless it or its pool sets one, 1 to 10000; 0"
                        + " for the default, 100.")
        private Optional<InheritableLimit> hostWeight = Optional.empty();

        @Option(
                names = "--max-sessions-per-host",
                paramLabel = "N",
                converter = InheritableLimit.Converter.class,
                description = "Maximum number of sessions (seats) per host, unless it or its pool sets one, 1 to"
                        + " 100000; 0 for the default, 250.")
        private Optional<InheritableLimit> maxSessions = Optional.empty();

        @Option(
                names = "--pending-logon-limit",
                paramLabel = "N",
                converter = InheritableLimit.Converter.class,
                description = "Maximum number of pending sessions on a host, if neither it nor its pool sets it;"
                        + " 0 for no"
                        + " limit.")
        private Optional<InheritableLimit> pendingLogonLimit = Optional.empty();

        @Option(
                names = "--client-zone",
                paramLabel = "NETWORK=ZONE,...",
                split = ",",
                hideParamSyntax = true,
                converter = LabelConverter.Zone.class,
                description = "Zones of clients by their addresses, as in 10.1.0.0/16=east; the first matching"
                        + " network is used. Replaces all client zones.")
        private List<ClientZone> clientZones = List.of();

        @Option(names = "--no-client-zones", description = "Remove all client zones.")
        private boolean noClientZones;

        @Mixin
        private UserDomainOptions userDomains;

        @Mixin
        private TimeoutOptions timeouts;

        @Mixin
        private PartialUpdate update;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Site.Builder site = Site.newBuilder().setName("site");
            Fields fields = timeouts.fill(
                            userDomains.fill(new Fields(), site), site::setLingerTimeout, site::setDisconnectedTimeout)
                    .set("client_zones", clientZones(), site::addAllClientZones)
                    .set("display_name", displayName, site::setDisplayName)
                    .set("host_lease", hostLease.map(Update::proto), site::setHostLease)
                    .set("lost_after", lostAfter.map(Update::proto), site::setLostAfter)
                    .set("reconnect_match", reconnectMatch, site::setReconnectMatch)
                    .set("user_session_limit", userSessionLimit, site::setUserSessionLimit)
                    .set("over_user_session_limit", overUserSessionLimit, site::setOverUserSessionLimit)
                    .set("host_weight", hostWeight.map(InheritableLimit::number), site::setHostWeight)
                    .set(
                            "max_sessions_per_host",
                            maxSessions.map(InheritableLimit::number),
                            site::setMaxSessionsPerHost)
                    .set(
                            "pending_logon_limit",
                            pendingLogonLimit.map(InheritableLimit::number),
                            site::setPendingLogonLimit);
            UpdateSiteResponse response = update.send(broker, SiteServiceGrpc.getUpdateSiteMethod(), site, fields);
            printer.one(response, response.getSite(), SiteTable.view());
            printer.summary(ChangeVerb.UPDATE, "the settings of the site");
            return ExitCode.DONE;
        }

        private Optional<List<ClientZone>> clientZones() {
            return noClientZones
                    ? Optional.of(List.of())
                    : Optional.of(clientZones).filter(list -> !list.isEmpty());
        }

        private static com.google.protobuf.Duration proto(Duration duration) {
            return Durations.fromMillis(duration.toMillis());
        }
    }
}
