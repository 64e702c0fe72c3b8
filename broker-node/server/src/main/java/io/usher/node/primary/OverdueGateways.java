package io.usher.node.primary;

import io.usher.core.command.MarkGatewayDown;
import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.state.BrokerView;
import io.usher.node.process.NanoClock;
import java.util.List;

/** Finds the gateways that have stopped reporting, during one term of the primary. */
final class OverdueGateways implements Reviewer.Due {

    private final NanoClock clock;
    private final long started;

    OverdueGateways(NanoClock clock) {
        this.clock = clock;
        this.started = clock.nanoTime();
    }

    @Override
    public List<MarkGatewayDown> of(BrokerView view, LogTime now) {
        // Gateways could not report while the site had no primary, so they get the full timeout again.
        if (clock.nanoTime() - started < Gateway.TIMEOUT.toNanos()) {
            return List.of();
        }
        return view.gateways().all().stream()
                .filter(gateway -> gateway.isOverdue(now))
                .map(gateway -> new MarkGatewayDown(gateway.id()))
                .toList();
    }
}
