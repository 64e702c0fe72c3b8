package io.usher.node.api.mapping;

import io.usher.core.command.ControlPoolLogons;
import io.usher.core.command.CreatePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.AutoscalePolicy;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.Counters;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.SessionPolicy;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.core.model.pool.UserQuota;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.resource.Route;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.UserLimit;
import io.usher.core.state.BrokerView;
import io.usher.node.api.counts.PoolCounts;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.condition.Problem;
import io.usher.proto.v1.ControlPoolLogonsRequest;
import io.usher.proto.v1.CreatePoolRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Maps pools. */
public final class PoolMapping {

    private static final EnumMapping<BalancingMethod, io.usher.proto.v1.BalancingMethod> METHODS =
            EnumMapping.of(BalancingMethod.class, io.usher.proto.v1.BalancingMethod.class, "BALANCING_METHOD_");
    private static final PoolSettings DEFAULTS = PoolSettings.DEFAULTS;

    private PoolMapping() {}

    /** Reads the request; throws {@link InvalidFieldsException}. */
    public static CreatePool toCommand(CreatePoolRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<PoolId> id = checks.check("pool_id", () -> new PoolId(request.getPoolId()));
        Supplier<Contents> contents = contents(checks, request.getPool());
        return checks.result(() -> new CreatePool(
                id.get(), contents.get().description(), contents.get().settings()));
    }

    /** Reads the request; throws {@link InvalidFieldsException}. */
    public static ControlPoolLogons toCommand(ControlPoolLogonsRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<PoolId> id = checks.check("name", () -> Names.pool(request.getName()));
        Supplier<LogonControl> control =
                checks.check("logon_control", () -> HostMapping.control(request.getLogonControl()));
        return checks.result(() -> new ControlPoolLogons(id.get(), control.get(), request.getAllowBelowMinimum()));
    }

    /** Settings that administrators set on a pool. */
    public record Contents(String description, PoolSettings settings) {}

    /** Reads the settings; fields without a value get their default. */
    public static Supplier<Contents> contents(FieldChecks checks, io.usher.proto.v1.Pool pool) {
        Supplier<String> description = checks.check("pool.description", () -> {
            Pool.requireDescription(pool.getDescription());
            return pool.getDescription();
        });
        Supplier<PoolSettings> settings = settings(checks, pool);
        return () -> new Contents(description.get(), settings.get());
    }

    private static Supplier<PoolSettings> settings(FieldChecks checks, io.usher.proto.v1.Pool pool) {
        Supplier<BalancingMethod> method = checks.check("pool.method", () -> method(pool.getMethod()));
        Supplier<Counters> counters = CounterMapping.counters(checks, pool);
        Supplier<HostPolicy> hosts = hosts(checks, pool);
        Supplier<Duration> lifetime = checks.check(
                "pool.ticket_lifetime",
                () -> pool.hasTicketLifetime()
                        ? PoolSettings.requireTicketLifetime(Times.duration(pool.getTicketLifetime()))
                        : DEFAULTS.ticketLifetime());
        Supplier<SessionPolicy> sessions = sessions(checks, pool);
        Supplier<Integer> open =
                checks.check("pool.min_open_hosts", () -> PoolSettings.requireMinOpenHosts(pool.getMinOpenHosts()));
        Supplier<List<Route>> routes = RouteMapping.routes(checks, "pool.routes", pool.getRoutesList());
        Supplier<AutoscalePolicy> autoscale = ScalingMapping.policy(checks, pool);
        Supplier<DedicationPolicy> dedication = BindingMapping.policy(checks, pool);
        Supplier<PowerPolicy> power = PowerMapping.policy(checks, pool);
        return () -> new PoolSettings(
                method.get(),
                counters.get(),
                sessions.get(),
                hosts.get(),
                lifetime.get(),
                open.get(),
                autoscale.get(),
                dedication.get(),
                routes.get(),
                Optional.of(power.get()),
                pool.getDisposableHomes());
    }

    private static Supplier<SessionPolicy> sessions(FieldChecks checks, io.usher.proto.v1.Pool pool) {
        boolean oneSession = pool.hasOneSessionPerUser()
                ? pool.getOneSessionPerUser()
                : DEFAULTS.sessions().oneSessionPerUser();
        Supplier<Optional<ReconnectMatch>> match =
                checks.check("pool.reconnect_match", () -> LimitMapping.match(pool.getReconnectMatch()));
        Supplier<UserLimit> limit =
                LimitMapping.userLimit(checks, "pool", pool.getUserSessionLimit(), pool.getOverUserSessionLimit());
        Supplier<Duration> hold = checks.check(
                "pool.prelaunch_hold",
                () -> pool.hasPrelaunchHold()
                        ? SessionPolicy.requirePrelaunchHold(Times.duration(pool.getPrelaunchHold()))
                        : SessionPolicy.DEFAULT_PRELAUNCH_HOLD);
        Supplier<Optional<Duration>> idle = checks.check(
                "pool.idle_timeout",
                () -> HostPolicyMapping.given(pool.hasIdleTimeout(), pool.getIdleTimeout())
                        .map(Times::duration)
                        .map(SessionPolicy::requireIdleTimeout));
        Supplier<UserQuota> quota = UserQuotaMapping.quota(checks, pool);
        return () -> new SessionPolicy(
                oneSession,
                match.get(),
                limit.get(),
                pool.getSessionSharing(),
                hold.get(),
                idle.get(),
                Optional.of(quota.get()));
    }

    private static Supplier<HostPolicy> hosts(FieldChecks checks, io.usher.proto.v1.Pool pool) {
        Supplier<OptionalInt> weight = HostPolicyMapping.weight(checks, "pool.host_weight", pool.getHostWeight());
        Supplier<OptionalInt> seats =
                HostPolicyMapping.maxSessions(checks, "pool.max_sessions_per_host", pool.getMaxSessionsPerHost());
        Supplier<OptionalInt> pending = HostPolicyMapping.pendingLogonLimit(
                checks, "pool.pending_logon_limit", pool.hasPendingLogonLimit(), pool.getPendingLogonLimit());
        Supplier<SessionTimeouts> timeouts = HostPolicyMapping.timeouts(
                checks,
                "pool",
                HostPolicyMapping.given(pool.hasLingerTimeout(), pool.getLingerTimeout()),
                HostPolicyMapping.given(pool.hasDisconnectedTimeout(), pool.getDisconnectedTimeout()));
        return () -> new HostPolicy(weight.get(), seats.get(), pending.get(), timeouts.get());
    }

    private static BalancingMethod method(io.usher.proto.v1.BalancingMethod method) {
        return method == io.usher.proto.v1.BalancingMethod.BALANCING_METHOD_UNSPECIFIED
                ? DEFAULTS.method()
                : METHODS.toCore(method);
    }

    static BalancingMethod toCore(io.usher.proto.v1.BalancingMethod method) {
        return METHODS.toCore(method);
    }

    static io.usher.proto.v1.BalancingMethod toProto(BalancingMethod method) {
        return METHODS.toProto(method);
    }

    /** Returns the pool without its counts. */
    public static io.usher.proto.v1.Pool toProto(Pool pool) {
        PoolSettings settings = pool.settings();
        io.usher.proto.v1.Pool.Builder builder = io.usher.proto.v1.Pool.newBuilder()
                .setName(Names.of(pool.id()))
                .setDescription(pool.description())
                .setMethod(METHODS.toProto(settings.method()))
                .setOneSessionPerUser(settings.sessions().oneSessionPerUser())
                .setUserSessionLimit(settings.sessions().userLimit().userSessionLimit())
                .setOverUserSessionLimit(
                        LimitMapping.toProto(settings.sessions().userLimit().overUserSessionLimit()))
                .setSessionSharing(settings.sessions().sessionSharing())
                .setPrelaunchHold(Times.of(settings.sessions().prelaunchHold()))
                .setDisposableHomes(settings.disposableHomes())
                .setMinOpenHosts(settings.minOpenHosts())
                .setHostWeight(settings.hosts().weight().orElse(0))
                .setMaxSessionsPerHost(settings.hosts().maxSessions().orElse(0))
                .setTicketLifetime(Times.of(settings.ticketLifetime()))
                .addAllRoutes(RouteMapping.toProto(settings.routes()))
                .setEtag(etag(pool.changed()));
        settings.sessions().reconnectMatch().map(LimitMapping::toProto).ifPresent(builder::setReconnectMatch);
        settings.sessions().idleTimeout().map(Times::of).ifPresent(builder::setIdleTimeout);
        settings.hosts().pendingLogonLimit().ifPresent(builder::setPendingLogonLimit);
        HostPolicyMapping.fill(settings.hosts().timeouts(), builder::setLingerTimeout, builder::setDisconnectedTimeout);
        UserQuotaMapping.fill(settings.sessions().userQuota().orElse(UserQuota.DEFAULTS), builder);
        CounterMapping.fill(settings.counters(), builder);
        ScalingMapping.fill(settings.autoscale(), builder);
        PowerMapping.fill(settings.powerPolicy(), builder);
        BindingMapping.fill(settings.dedication(), builder);
        pool.versions().map(PowerMapping::toProto).ifPresent(builder::setTemplateStatus);
        return builder.build();
    }

    /** Returns the pool with the values that follow from its hosts. */
    public static io.usher.proto.v1.Pool toProto(PoolCounts counted) {
        io.usher.proto.v1.Pool.Builder builder = toProto(counted.pool()).toBuilder()
                .setHostCount(counted.hosts())
                .setSessionCount(counted.sessions())
                .setSeatCount(counted.seats().up())
                .setOpenHostCount(counted.open())
                .setLostHostCount(counted.lost())
                .setUnhealthyHostCount(counted.unhealthy())
                .setOffHostCount(counted.power().off())
                .setStartingHostCount(counted.power().starting())
                .setFailedHostCount(counted.power().failed())
                .setOpenSeatCount(counted.seats().open())
                .setFreeSeatCount(counted.seats().free())
                .setWaitingCount(counted.waiting());
        counted.pool().seatCost().map(CounterMapping::toProto).ifPresent(builder::setSeatCost);
        if (builder.hasTemplateStatus()) {
            builder.getTemplateStatusBuilder()
                    .setMachineCount(counted.clones().machines())
                    .setOutdatedCount(counted.clones().outdated())
                    .setReleasedCount(counted.clones().released())
                    .setTrialCount(counted.clones().onTrial())
                    .addAllWarnings(counted.clones().warnings(counted.pool()).stream()
                            .map(Problem::toString)
                            .toList());
        }
        return builder.build();
    }

    /** Returns the idle timeout of a host's pool. */
    public static Optional<com.google.protobuf.Duration> idleTimeout(BrokerView view, HostId host) {
        return view.host(host)
                .flatMap(found -> view.pool(found.pool()))
                .flatMap(pool -> pool.settings().sessions().idleTimeout())
                .map(Times::of);
    }

    static String etag(LogPosition changed) {
        return changed.toString();
    }
}
