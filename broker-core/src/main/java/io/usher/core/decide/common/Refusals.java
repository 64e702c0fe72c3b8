package io.usher.core.decide.common;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.host.Host;
import io.usher.core.model.power.Machine;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import java.util.Optional;
import java.util.function.Predicate;

/** Refusals that assignments have in common with other commands. */
public final class Refusals {

    private Refusals() {}

    public static Refusal resourceNotFound(ResourceId id) {
        return Refusal.of(RefusalReason.RESOURCE_NOT_FOUND, "resource", id);
    }

    public static Ruling tooManyBindings() {
        return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "bindings", "bound", Limits.BINDINGS);
    }

    /** Refuses a machine that one of the selected hosts has. */
    public static Optional<Ruling> machineInUse(BrokerView view, Optional<Machine> machine, Predicate<Host> hosts) {
        return machine.flatMap(wanted -> view.hosts().stream()
                .filter(other -> other.machine().equals(machine) && hosts.test(other))
                .findFirst()
                .map(other -> Ruling.refuse(RefusalReason.MACHINE_IN_USE, "machine", wanted, "host", other.id())));
    }
}
