package io.usher.node.api.power;

import io.usher.core.command.Answer.HostAnswer;
import io.usher.core.command.ControlHostPower;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Update.Updated;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.HostMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.clone.CloneDriver;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Pool;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the calls about the machines of hosts share. */
public final class PowerCalls {

    private PowerCalls() {}

    /** Asks for an action on the machine of a host, and returns the host as it is before a driver has acted. */
    public static CompletionStage<Updated<Host>> control(Call call, PowerAction action, String name, String requestId) {
        HostId id = new FieldChecks().checkRequestId(requestId).required("name", () -> Names.host(name));
        return call.submit(new ControlHostPower(id, action), requestId)
                .thenApply(committed -> new Updated<>(
                        call.header(committed), HostMapping.toProto(((HostAnswer) committed.reply()).host())));
    }

    /** Any broker may become the primary, so a driver that this one lacks is a mistake even if others have it. */
    public static void checkDriver(FieldChecks checks, Host host, Calls calls) {
        if (!host.getMachine().isEmpty() && checks.passed()) {
            checks.check("host.machine", () -> requireDriver(new Machine(host.getMachine()), calls));
        }
    }

    /** The same for the template of a pool. */
    public static void checkDriver(FieldChecks checks, Pool pool, Calls calls) {
        if (!pool.getTemplate().isEmpty() && checks.passed()) {
            checks.check("pool.template", () -> requireCloning(requireDriver(new Machine(pool.getTemplate()), calls)));
        }
    }

    static CloneDriver requireCloning(DriverSettings driver) {
        return CloneDriver.of(driver.kind())
                .orElseThrow(() -> new IllegalArgumentException("driver " + driver.name()
                        + " cannot create machines; use one for libvirt, Proxmox VE or a script"));
    }

    static DriverSettings requireDriver(Machine machine, Calls calls) {
        List<String> known = calls.settings().powerDriverNames();
        return calls.settings().powerDrivers().stream()
                .filter(driver -> driver.name().equals(machine.driver()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("broker "
                        + calls.headers().brokerId() + " has no power driver '" + machine.driver() + "' (it has "
                        + (known.isEmpty() ? "none" : String.join(", ", known))
                        + "); drivers are defined by power.drivers in the configuration file of every broker"));
    }
}
