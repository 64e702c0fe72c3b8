package io.usher.node.cli.host;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.AutoscaleOptions;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.cli.option.Confirmation;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.CounterOptions;
import io.usher.node.cli.option.DedicationOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.option.InheritableLimit;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.OptionalDuration;
import io.usher.node.cli.option.RouteOptions;
import io.usher.node.cli.option.TimeoutOptions;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.PoolTable;
import io.usher.node.cli.power.PowerChecks;
import io.usher.node.cli.power.PowerOptions;
import io.usher.node.cli.verb.DeleteCommand;
import io.usher.node.cli.verb.GetCommand;
import io.usher.node.cli.verb.ListCommand;
import io.usher.node.cli.verb.PartialUpdate;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreatePoolResponse;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.OverLimitPolicy;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ReconnectMatch;
import io.usher.proto.v1.UpdatePoolRequest;
import io.usher.proto.v1.UpdatePoolResponse;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs for pools. */
@Command(
        name = "pool",
        mixinStandardHelpOptions = true,
        description = "Manage pools: groups of interchangeable hosts, and their policies.")
@Subcommands({
    PoolCommand.Create.class,
    PoolCommand.Get.class,
    PoolCommand.ListAll.class,
    HistoryCommand.OfPool.class,
    PoolUsageCommand.class,
    PoolApplicationsCommand.class,
    PoolCommand.Update.class,
    PoolLogons.Drain.class,
    PoolLogons.Enable.class,
    PoolLogons.Disable.class,
    PoolCommand.Delete.class
})
public final class PoolCommand extends CommandGroup {

    /** What can be set of a pool. */
    static final class Settings {
        @Option(names = "--description", paramLabel = "TEXT", description = "Description, as free text.")
        private Optional<String> description = Optional.empty();

        @Option(
                names = "--method",
                paramLabel = "METHOD",
                converter = WordConverter.Method.class,
                completionCandidates = WordConverter.Method.class,
                description =
                        "Load-balancing method: ${COMPLETION-CANDIDATES}. Default for a new pool: resource-based.")
        private Optional<BalancingMethod> method = Optional.empty();

        @Option(
                names = "--one-session-per-user",
                paramLabel = "BOOLEAN",
                arity = "1",
                description = "Whether a user always gets the existing session back instead of a second one:"
                        + " true, false."
                        + " Default for a new pool: true.")
        private Optional<Boolean> oneSessionPerUser = Optional.empty();

        @Option(
                names = "--user-session-limit",
                paramLabel = "N",
                description = "Maximum number of live sessions of one user in the pool; 0 for no limit.")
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
                converter = WordConverter.InheritableReconnect.class,
                completionCandidates = WordConverter.InheritableReconnect.class,
                description = "How a reconnecting user is matched to one of several disconnected sessions:"
                        + " ${COMPLETION-CANDIDATES}. Default for a new pool: inherit, for the site's setting.")
        private Optional<ReconnectMatch> reconnectMatch = Optional.empty();

        @Option(
                names = "--min-open-hosts",
                paramLabel = "N",
                description = "Minimum number of hosts that 'drain' and 'disable' leave open. Default for a new"
                        + " pool: 0.")
        private Optional<Integer> minOpenHosts = Optional.empty();

        @Option(
                names = "--host-weight",
                paramLabel = "N",
                converter = InheritableLimit.FromOne.class,
                description =
                        "Default weight (share of the load) of a host, 1 to 10000; inherit for the site's weight.")
        private Optional<InheritableLimit> hostWeight = Optional.empty();

        @Option(
                names = "--max-sessions-per-host",
                paramLabel = "N",
                converter = InheritableLimit.FromOne.class,
                description = "Default maximum number of sessions (seats) per host, 1 to 100000; inherit for the site's"
                        + " value.")
        private Optional<InheritableLimit> maxSessions = Optional.empty();

        @Option(
                names = "--pending-logon-limit",
                paramLabel = "N",
                converter = InheritableLimit.Converter.class,
                description = "Default maximum number of pending sessions per host; 0 for no limit, inherit for the"
                        + " site's value.")
        private Optional<InheritableLimit> pendingLogonLimit = Optional.empty();

        @Option(
                names = "--ticket-lifetime",
                paramLabel = "DURATION",
                converter = ConnectionOptions.DurationConverter.class,
                description = "How long a ticket is valid, 1s to 60s. Default for a new pool: 30s.")
        private Optional<Duration> ticketLifetime = Optional.empty();

        @Option(
                names = "--idle-timeout",
                paramLabel = "DURATION",
                converter = OptionalDuration.Converter.class,
                description = "Time without input after which a user is disconnected, with a warning before, 10s to"
                        + " 7d; or never. Default for a new pool: never.")
        private Optional<OptionalDuration> idleTimeout = Optional.empty();

        @Mixin
        private RouteOptions routes;

        @Mixin
        private TimeoutOptions timeouts;

        @Mixin
        private AutoscaleOptions autoscale;

        @Mixin
        private DedicationOptions dedication;

        @Mixin
        private CounterOptions counters;

        @Mixin
        private PowerOptions power;

        Fields fill(Pool.Builder pool) {
            Fields fields = dedication.fill(routes.fill(new Fields(), pool::addAllRoutes), pool);
            fields = power.fill(counters.fill(fields, pool), pool);
            return timeouts.fill(autoscale.fill(fields, pool), pool::setLingerTimeout, pool::setDisconnectedTimeout)
                    .set("idle_timeout", idleTimeout, time -> time.give(pool::setIdleTimeout))
                    .set("description", description, pool::setDescription)
                    .set("method", method, pool::setMethod)
                    .set("one_session_per_user", oneSessionPerUser, pool::setOneSessionPerUser)
                    .set("reconnect_match", reconnectMatch, pool::setReconnectMatch)
                    .set("user_session_limit", userSessionLimit, pool::setUserSessionLimit)
                    .set("over_user_session_limit", overUserSessionLimit, pool::setOverUserSessionLimit)
                    .set("min_open_hosts", minOpenHosts, pool::setMinOpenHosts)
                    .set("host_weight", hostWeight.map(InheritableLimit::number), pool::setHostWeight)
                    .set(
                            "max_sessions_per_host",
                            maxSessions.map(InheritableLimit::number),
                            pool::setMaxSessionsPerHost)
                    .set(
                            "pending_logon_limit",
                            pendingLogonLimit,
                            limit -> limit.value().ifPresent(pool::setPendingLogonLimit))
                    .set(
                            "ticket_lifetime",
                            ticketLifetime.map(Duration::toMillis).map(Durations::fromMillis),
                            pool::setTicketLifetime);
        }
    }

    /** Adds a pool. */
    @Command(
            name = "create",
            description = "Create a pool.",
            footer = {
                "  usher pool create office",
                "  usher pool create lab --method round-robin --max-sessions-per-host 20"
            })
    static final class Create extends ChangeCommand {
        @Parameters(paramLabel = "ID", converter = NameConverter.PoolId.class, description = "Id of the new pool.")
        private String id;

        @Mixin
        private Settings settings;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Pool.Builder pool = Pool.newBuilder();
            settings.fill(pool);
            CreatePoolResponse response = broker.call(
                    PoolServiceGrpc.getCreatePoolMethod(),
                    CreatePoolRequest.newBuilder().setPoolId(id).setPool(pool).build());
            PowerChecks.warnIfIneffective(this, id, response.getPool());
            printer.one(response, response.getPool(), PoolTable.settings());
            printer.summary(ChangeVerb.CREATE, "pool " + id);
            return ExitCode.DONE;
        }
    }

    /** Shows one pool. */
    @Command(
            name = "get",
            description = "Show one pool with all its settings.",
            footer = {"  usher pool get office", "  usher pool get office -o json"})
    static final class Get extends GetCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Override
        protected Lookup<?, ?, ?> lookup() {
            return new Lookup<>(PoolServiceGrpc.getGetPoolMethod(), name, GetPoolResponse::getPool, PoolTable.view());
        }
    }

    /** Shows all pools. */
    @Command(
            name = "list",
            description = "Show all pools.",
            footer = {"  usher pool list", "  usher pool list -o name"})
    static final class ListAll extends ListCommand {
        @Override
        protected Listing<?, ?, ?> listing() {
            return new Listing<>(
                    PoolServiceGrpc.getListPoolsMethod(), ListPoolsResponse::getPoolsList, PoolTable.view());
        }
    }

    /** Changes a pool. */
    @Command(
            name = "update",
            description = "Change settings of a pool. Only the given options change.",
            footer = {
                "  usher pool update office --method round-robin",
                "  usher pool update office --dedicated user --binding-unused 30d",
                "  usher pool update office --auto-power true --spare-seats 5",
                "  usher pool update office --counter-weights sessions=50,memory=200",
                "  usher pool update office --custom-counters licences=200,disk=50",
                "  usher pool update office --reconnect-match inherit --max-sessions-per-host inherit",
                "  usher pool update office --ticket-lifetime 45s --etag 88-0"
            })
    static final class Update extends ChangeCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Mixin
        private Settings settings;

        @Mixin
        private PartialUpdate update;

        @Mixin
        private Confirmation confirmation;

        @Override
        public ExitCode run(BrokerClient broker, Printer printer) {
            Pool.Builder pool = Pool.newBuilder().setName(name);
            UpdatePoolRequest request =
                    update.request(PoolServiceGrpc.getUpdatePoolMethod(), pool, settings.fill(pool));
            PowerChecks.confirmResets(this, confirmation, broker, request);
            PowerChecks.warnIfIneffective(this, broker, request);
            UpdatePoolResponse response = broker.call(PoolServiceGrpc.getUpdatePoolMethod(), request);
            printer.one(response, response.getPool(), PoolTable.settings());
            printer.summary(ChangeVerb.UPDATE, "pool " + Wording.id(name));
            return ExitCode.DONE;
        }
    }

    /** Removes a pool. */
    @Command(
            name = "delete",
            description = "Delete a pool. Refused while hosts or resources belong to it.",
            footer = "  usher pool delete lab --yes")
    static final class Delete extends DeleteCommand {
        @Parameters(paramLabel = "POOL", converter = NameConverter.Pool.class, description = "The pool.")
        private String name;

        @Override
        protected Deletion deletion() {
            return new Deletion(
                    PoolServiceGrpc.getDeletePoolMethod(), name, "Delete " + name + "?", ChangeVerb.DELETE, "pool");
        }
    }
}
