package io.usher.core.history;

import io.usher.core.command.AdoptClone;
import io.usher.core.command.Command;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.PermitClone;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ResumePool;
import io.usher.core.command.ReviewPower;
import io.usher.core.command.UpdatePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Templates, and what primaries and clones report. {@code CloneHistoryTest} has the machines behind them. */
final class CloneCommands {
    private static final String TOKEN = "a".repeat(64);

    private final Chance chance;

    CloneCommands(Chance chance) {
        this.chance = chance;
    }

    Command next(BrokerView view) {

        PoolId pool = chance.oneOf(Names.POOLS);
        boolean hasTemplate = view.pools().stream()
                .anyMatch(known -> known.settings().powerPolicy().template().isPresent());
        if (!hasTemplate || chance.percent(4)) {
            return giveTemplate(view, pool);
        }
        List<Host> clones =
                view.hosts().stream().filter(host -> host.cloned().isPresent()).toList();
        if (chance.percent(3)) {
            return new AdoptClone(new HostId(pool + "-001"), pool, identity(view), Optional.empty());
        }
        if (clones.isEmpty() || chance.percent(25)) {
            return chance.percent(90) ? new ReviewPower(List.of()) : new ResumePool(pool);
        }
        return advance(view, chance.oneOf(clones));
    }

    private Command advance(BrokerView view, Host host) {
        LogPosition order = host.power().orElseThrow().order();
        HostClone clone = host.cloned().orElseThrow();
        if (clone.identity().isEmpty()) {
            return new PermitClone(host.id(), order, identity(view), TOKEN, Duration.ofSeconds(1));
        }
        if (host.powerState() == PowerState.CREATING
                || host.power().orElseThrow().isGoingDown()) {
            return new ReportPower(host.id(), order, chance.percent(20) ? Optional.of("no answer") : Optional.empty());
        }
        if (!clone.hasJoined()) {
            return new EnrollClone(host.id(), TOKEN, "%064x".formatted(order.index()));
        }
        return host.isUp() && chance.percent(20)
                ? new ControlHostPower(host.id(), PowerAction.RESET)
                : new RegisterHost(host.id(), host.pool(), "clone", host.id() + ":3389", HostSettings.DEFAULTS);
    }

    private static CloneIdentity identity(BrokerView view) {
        long number = view.applied().index();
        return new CloneIdentity(
                new Machine("kvm:clone" + number), "%08x-0000-4000-8000-000000000000".formatted(number));
    }

    private Command giveTemplate(BrokerView view, PoolId pool) {
        PoolSettings settings = view.pool(pool).map(Pool::settings).orElse(PoolSettings.DEFAULTS);
        Optional<Machine> template = Optional.of(new Machine("kvm:image" + chance.between(1, 2)));
        return new UpdatePool(
                pool,
                Optional.empty(),
                "",
                settings.with(PowerPolicy.DEFAULTS.withTemplate(template, chance.between(1, 2))));
    }
}
