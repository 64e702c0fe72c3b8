package io.usher.core.decide.gateway;

import io.usher.core.command.CommandContext;
import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.RegisterGateway;
import io.usher.core.command.RemoveGateway;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.decide.enrollment.RemovedMachines;
import io.usher.core.event.GatewayChanged;
import io.usher.core.event.GatewayRemoved;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayState;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import io.usher.core.state.gateway.GatewayView;
import java.util.Optional;

/** Rules of the list of gateways. No assignment depends on it. */
public final class GatewayDecider {

    public static final CommandTable<GatewayDecider> COMMANDS = CommandTable.of(GatewayDecider::new)
            .on(MarkGatewayDown.class, GatewayDecider::markDown)
            .on(RegisterGateway.class, GatewayDecider::register)
            .on(RemoveGateway.class, GatewayDecider::remove);

    private final GatewayView gateways;
    private final LogTime now;
    private final boolean remembersSignIn;
    private final RemovedMachines removals;

    GatewayDecider(BrokerView view, CommandContext context) {
        this.gateways = view.gateways();
        this.now = context.now();
        this.remembersSignIn = view.featureLevel().covers(FeatureLevel.ALWAYS_STRICT);
        this.removals = new RemovedMachines(view, now);
    }

    private Ruling register(RegisterGateway command) {
        Optional<Gateway> before = gateways.find(command.id());
        if (before.isEmpty() && gateways.all().size() >= Limits.GATEWAYS) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "gateways", "bound", Limits.GATEWAYS);
        }
        GatewayState state = command.stopping() ? GatewayState.STOPPED : GatewayState.UP;
        LogTime since = before.filter(gateway -> gateway.state() == state)
                .map(Gateway::since)
                .orElse(now);
        boolean hadOwnSignIn =
                remembersSignIn && before.filter(Gateway::hasHadOwnSignIn).isPresent();
        return Ruling.done(
                new GatewayChanged(new Gateway(command.id(), command.profile(), state, since, now, hadOwnSignIn)));
    }

    private Ruling markDown(MarkGatewayDown command) {
        return gateways.find(command.id())
                .filter(gateway -> gateway.isOverdue(now))
                .map(gateway -> Ruling.done(new GatewayChanged(new Gateway(
                        gateway.id(),
                        gateway.profile(),
                        GatewayState.DOWN,
                        gateway.reported(),
                        gateway.reported(),
                        gateway.hadOwnSignIn()))))
                .orElse(Ruling.done());
    }

    private Ruling remove(RemoveGateway command) {
        Optional<Gateway> gateway = gateways.find(command.id());
        if (gateway.isEmpty()) {
            return removals.hasJoined(JoinPurpose.GATEWAY, command.id().value())
                    ? removals.ofGateway(command.id(), Ruling.done())
                    : Ruling.refuse(RefusalReason.GATEWAY_NOT_FOUND, "gateway", command.id());
        }
        return gateway.get().isUp()
                ? Ruling.refuse(RefusalReason.GATEWAY_IS_UP, "gateway", command.id())
                : removals.ofGateway(command.id(), Ruling.done(new GatewayRemoved(command.id())));
    }
}
