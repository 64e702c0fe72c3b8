package io.usher.node.command;

import io.usher.core.command.EnrollClone;
import io.usher.core.command.PermitClone;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerState;
import io.usher.node.config.Address;
import io.usher.node.power.DriverSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Plays the primary and its power drivers in the transcripts. */
final class SamplePower {

    /** Only the check of a template really calls one. */
    private static final String HYPERVISOR = """
            case $1 in
              list) echo lab-007-0badc0de usher:bremen:lab-007:0badc0de
                    echo lab-001-0000cafe usher:other:lab-001:0000cafe ;;
              check) if [ "$2" = missing ]; then echo "no image $2"; else echo ok; fi ;;
            esac
            """;

    private static final String HASH = "a".repeat(64);

    static final List<DriverSettings> DRIVERS = List.of(
            driver("kvm", new DriverSettings.Script(List.of("sh", "-c", HYPERVISOR, "kvm"))),
            driver("wol", new DriverSettings.WakeOnLan(new Address("127.0.0.1", 9))));

    private SamplePower() {}

    private static DriverSettings driver(String name, DriverSettings.Kind kind) {
        return new DriverSettings(name, kind, Duration.ofSeconds(30), 1);
    }

    /** Reviews the power of all hosts, and reports the same result for each call that is due. */
    static void callDrivers(SampleBroker broker, Optional<String> failure) {
        broker.commit(new ReviewPower(List.of()));
        for (Host host : List.copyOf(broker.view().hosts())) {
            host.power()
                    .ifPresent(power -> power.dueAction(broker.view().now()).ifPresent(action -> {
                        if (action == PowerAction.CREATE && failure.isEmpty()) {
                            CloneIdentity identity = new CloneIdentity(
                                    new Machine("kvm:" + host.id() + "-0badc0de"),
                                    "0badc0de-0000-4000-8000-000000000000");
                            broker.commit(
                                    new PermitClone(host.id(), power.order(), identity, HASH, Duration.ofSeconds(30)));
                        } else if (power.isGoingDown()) {
                            broker.commit(new PermitPowerCall(host.id(), power.order(), Duration.ofSeconds(30)));
                        }
                        broker.commit(new ReportPower(host.id(), power.order(), failure));
                    }));
        }
    }

    /** Each clone that is starting joins, registers and reports that it is empty. */
    static void bootClones(SampleBroker broker) {
        for (Host host : List.copyOf(broker.view().hosts())) {
            if (host.isFromTemplate() && host.powerState() == PowerState.STARTING) {
                broker.commit(new EnrollClone(host.id(), HASH, HASH));
                broker.commit(
                        new RegisterHost(host.id(), host.pool(), "run", host.id() + ":3389", HostSettings.DEFAULTS));
                HostIncarnation incarnation =
                        broker.view().host(host.id()).orElseThrow().incarnation();
                broker.commit(new ReportInventory(
                        host.id(), incarnation, 1, broker.view().applied(), List.of(), List.of()));
            }
        }
        broker.commit(new ReviewPower(List.of()));
    }
}
