package io.usher.node.api.consequence;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.event.Event;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.state.BrokerView;
import io.usher.node.api.error.ApiException;
import io.usher.proto.v1.ErrorReason;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps templates from becoming the machines of hosts: linked clones share their disks, so a start corrupts them. */
final class TemplateGuard {

    private TemplateGuard() {}

    static void check(Transition change) {
        for (Event.HostChanged event : change.events(Event.HostChanged.class)) {
            Optional<Machine> machine = event.host().settings().machine();
            Optional<Machine> former = change.before()
                    .host(event.host().id())
                    .flatMap(host -> host.settings().machine());
            if (machine.isPresent() && !machine.equals(former)) {
                refuseTemplate(change.after(), machine.get());
            }
        }
    }

    private static void refuseTemplate(BrokerView view, Machine machine) {
        for (Pool pool : view.pools()) {
            Stream<Machine> ofClones = view.hostsOf(pool.id()).stream()
                    .flatMap(host -> host.cloned().stream())
                    .filter(clone -> !clone.personal())
                    .map(HostClone::template);
            if (Stream.concat(pool.rollout().inUse().map(TemplateVersion::template), ofClones)
                    .anyMatch(machine::equals)) {
                throw ApiException.of(
                        ErrorReason.ERROR_REASON_MACHINE_IS_TEMPLATE,
                        new Detail("machine", machine.value()),
                        new Detail("pool", pool.id().value()));
            }
        }
    }
}
