package io.usher.node.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.RegisterGateway;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When the primary declares a gateway down. */
class OverdueGatewaysTest {

    private static final GatewayId SILENT = new GatewayId("gw1");
    private static final GatewayProfile PROFILE = new GatewayProfile("1", "", List.of(), List.of());

    private final Broker broker = Broker.empty();
    private int index;

    @Test
    void aNewPrimaryGivesGatewaysTheWholeTimeoutAfterAnOutage() {
        apply(LogTime.ZERO, new FoundSite(new SiteId("bremen"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        apply(LogTime.ZERO, new RegisterGateway(SILENT, PROFILE, false));
        apply(LogTime.ZERO, new RegisterGateway(new GatewayId("gw2"), PROFILE, false));
        LogTime afterOutage = new LogTime(600_000);
        AtomicLong nanos = new AtomicLong();
        OverdueGateways overdue = new OverdueGateways(nanos::get);

        nanos.set(Gateway.TIMEOUT.toNanos() - 1);
        assertThat(overdue.of(broker.view(), afterOutage)).isEmpty();

        apply(afterOutage, new RegisterGateway(new GatewayId("gw2"), PROFILE, false));
        nanos.incrementAndGet();
        assertThat(overdue.of(broker.view(), afterOutage)).containsExactly(new MarkGatewayDown(SILENT));
    }

    private void apply(LogTime time, Command command) {
        broker.apply(new CommandContext(new LogPosition(++index, 0), time, Optional.empty()), command);
    }
}
