package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.HostLoad;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.ReportLoads;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.command.UpdateHost;
import io.usher.core.command.UpdatePool;
import io.usher.core.decide.power.PowerReview;
import io.usher.core.model.LogPosition;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.Holiday;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.power.Timetable;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Machines and power policies, and what primaries and drivers report, in time or late. */
final class PowerCommands {

    private static final ReviewPower REVIEW = new ReviewPower(List.of(new UtcOffset("west", -3_600)));

    private final Chance chance;

    PowerCommands(Chance chance) {
        this.chance = chance;
    }

    Command next(BrokerView view) {
        List<Host> powered =
                view.hosts().stream().filter(host -> host.power().isPresent()).toList();

        if (PowerReview.isDue(view, view.now(), REVIEW) && chance.percent(40)) {
            return REVIEW;
        }
        List<HostLoad> overloads = overloads(view);
        if (!overloads.isEmpty() && chance.percent(30)) {
            return new ReportLoads(overloads);
        }
        int kind = chance.between(1, 24);
        if (kind <= 3 || (powered.size() < 3 && kind <= 12) || powered.isEmpty()) {
            return giveMachine(view);
        }
        if (kind == 4 || kind == 21 || kind == 22) {
            return givePolicy(view, chance.oneOf(powered).pool());
        }
        if (kind <= 9) {
            return REVIEW;
        }
        Host host = chance.oneOf(powered);
        if (kind > 22) {
            return new ReportLoads(List.of(
                    new HostLoad(host.id(), host.incarnation(), chance.between(750, 1000), 0, 0, view.applied())));
        }
        if (kind <= 13) {
            return new ControlHostPower(host.id(), chance.oneOf(PowerAction.REQUESTS));
        }
        LogPosition order = chance.percent(90) ? host.power().orElseThrow().order() : view.applied();
        if (kind <= 15) {
            return new PermitPowerCall(host.id(), order, Duration.ofSeconds(chance.between(1, 5)));
        }
        return kind == 16
                ? new MarkHostOff(host.id(), order)
                : new ReportPower(host.id(), order, chance.percent(30) ? Optional.of("no answer") : Optional.empty());
    }

    /** Loads that are left to chance are hardly ever too high just when a user is assigned under auto-power. */
    private static List<HostLoad> overloads(BrokerView view) {
        return view.pools().stream()
                .filter(pool -> pool.settings().powerPolicy().autoscale())
                .flatMap(pool -> view.hostsOf(pool.id()).stream())
                .filter(host -> host.status().load().overloadedSince().isEmpty())
                .map(host -> new HostLoad(host.id(), host.incarnation(), 1000, 1L << 30, 1L << 30, view.applied()))
                .toList();
    }

    private Command giveMachine(BrokerView view) {
        HostId id = chance.oneOf(Names.HOSTS);
        Machine machine = new Machine("kvm:" + (chance.percent(90) ? id : chance.oneOf(Names.HOSTS)));
        HostSettings settings = view.host(id).map(Host::settings).orElse(HostSettings.DEFAULTS);
        return new UpdateHost(id, Optional.empty(), settings.withMachine(Optional.of(machine)));
    }

    private Command givePolicy(BrokerView view, PoolId id) {
        PowerPolicy policy = new PowerPolicy(
                chance.percent(70),
                chance.between(0, 1),
                chance.between(0, 2),
                Duration.ofSeconds(chance.between(0, 3)),
                Duration.ofSeconds(chance.between(1, 30)),
                chance.percent(30),
                chance.percent(50),
                chance.percent(70)
                        ? Timetable.NONE
                        : new Timetable(
                                "west",
                                List.of(new ScheduledMinimum("thu 00:00-00:05", 2)),
                                List.of(new Holiday("1970-01-02"))));
        PoolSettings settings = view.pool(id).map(Pool::settings).orElse(PoolSettings.DEFAULTS);
        return new UpdatePool(id, Optional.empty(), "", settings.with(policy));
    }
}
