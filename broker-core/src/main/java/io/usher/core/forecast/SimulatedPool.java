package io.usher.core.forecast;

import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.FoundSite;
import io.usher.core.command.HostLoad;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.Refusal;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportLoads;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A site of one pool, with the agents and the driver of its machines. Times are minutes from Monday 00:00. */
final class SimulatedPool {

    static final PoolId POOL = new PoolId("pool");
    static final ResourceId DESKTOP = new ResourceId("desktop");

    /** 1970-01-05. */
    private static final Duration FIRST_MONDAY = Duration.ofDays(4);

    /** With home folders on their own disks, hosts would not be reset. */
    private static final HealthReport HEALTHY = new HealthReport(
            List.of(), List.of(), new HostFindings(Optional.of(HomeLocation.REMOTE), false), List.of());

    private final Broker broker = Broker.empty();
    private final int bootMinutes;
    /** The machines that run, with the minute at which each has booted. */
    private final SortedMap<HostId, Integer> running = new TreeMap<>();

    /** Begins on Monday at 00:00, with all hosts up. */
    SimulatedPool(PoolSettings settings, List<Integer> seats, int bootMinutes) {
        this.bootMinutes = bootMinutes;
        require(0, new FoundSite(new SiteId("site"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        require(0, new CreatePool(POOL, "", settings));
        require(
                0,
                new CreateResource(
                        DESKTOP,
                        ResourceKind.DESKTOP,
                        new ResourceSettings("", ResourceState.ENABLED, "", List.of(POOL), "")));
        for (int number = 0; number < seats.size(); number++) {
            HostId id = new HostId("h" + number);
            HostSettings own =
                    new HostSettings(HostPolicy.INHERITED.withMaxSessions(seats.get(number)), LogonControl.ENABLED, "");
            register(0, id);
            require(0, new UpdateHost(id, Optional.empty(), own.withMachine(Optional.of(new Machine("driver:" + id)))));
            running.put(id, -1);
        }
    }

    BrokerView view() {
        return broker.view();
    }

    int runningMachines() {
        return running.size();
    }

    /** Registers the hosts whose machines finish booting in this minute. */
    void registerBooted(int minute) {
        running.forEach((id, booted) -> {
            if (booted == minute) {
                register(minute, id);
            }
        });
    }

    /** Does what the primary does about power. The driver never fails, and takes no time to stop a machine. */
    void reviewPower(int minute) {
        if (apply(minute, new ReviewPower(List.of())).events().isEmpty()) {
            return;
        }
        for (Host host : List.copyOf(view().hosts())) {
            host.power()
                    .ifPresent(power -> power.dueAction(time(minute))
                            .ifPresent(action -> carryOut(minute, host.id(), power.order(), action)));
        }
    }

    private void carryOut(int minute, HostId host, LogPosition order, PowerAction action) {
        if (action == PowerAction.START) {
            running.put(host, minute + bootMinutes);
        } else {
            require(minute, new PermitPowerCall(host, order, Duration.ofMinutes(1)));
            running.remove(host);
        }
        require(minute, new ReportPower(host, order, Optional.empty()));
    }

    void logOn(int minute, Granted grant) {
        require(
                minute,
                new RedeemTicket(
                        grant.host(),
                        grant.incarnation(),
                        nextEpoch(grant.host()),
                        grant.session(),
                        grant.fence(),
                        false));
    }

    /** Reports the sessions of a host, which ends all others. */
    void report(int minute, HostId id, Collection<Granted> sessions) {
        List<InventoryEntry> entries = sessions.stream()
                .map(grant -> new InventoryEntry(
                        grant.session().toString(), Optional.of(grant.session()), grant.user(), ObservedState.ACTIVE))
                .toList();
        require(
                minute,
                new ReportInventory(
                                id,
                                view().host(id).orElseThrow().incarnation(),
                                nextEpoch(id),
                                view().applied(),
                                entries)
                        .with(HEALTHY));
    }

    private long nextEpoch(HostId id) {
        return view().host(id).orElseThrow().status().epoch() + 1;
    }

    private void register(int minute, HostId id) {
        require(minute, new RegisterHost(id, POOL, "boot-" + minute, id + ":3389", HostSettings.DEFAULTS));
        report(minute, id, List.of());
        HostIncarnation incarnation = view().host(id).orElseThrow().incarnation();
        require(minute, new ReportLoads(List.of(new HostLoad(id, incarnation, 0, 0, 0, view().applied()))));
    }

    private void require(int minute, Command command) {
        if (apply(minute, command).reply() instanceof Refusal refusal) {
            throw new IllegalStateException("the simulated site refused " + command + ": " + refusal);
        }
    }

    Outcome apply(int minute, Command command) {
        LogPosition next = new LogPosition(view().applied().index() + 1, 0);
        return broker.apply(new CommandContext(next, time(minute), Optional.empty()), command);
    }

    private static LogTime time(int minute) {
        return LogTime.ZERO.plus(FIRST_MONDAY.plusMinutes(minute));
    }
}
