package io.usher.node.command;

import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.PowerAction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Plays the primary and its power drivers in the transcripts. */
final class SamplePower {

    private SamplePower() {}

    /** Reviews the power of all hosts, and reports the same result for each call that is due. */
    static void callDrivers(SampleBroker broker, Optional<String> failure) {
        broker.commit(new ReviewPower(List.of()));
        for (Host host : List.copyOf(broker.view().hosts())) {
            host.power()
                    .ifPresent(power -> power.dueAction(broker.view().now()).ifPresent(action -> {
                        if (action != PowerAction.START) {
                            broker.commit(new PermitPowerCall(host.id(), power.order(), Duration.ofSeconds(30)));
                        }
                        broker.commit(new ReportPower(host.id(), power.order(), failure));
                    }));
        }
    }
}
