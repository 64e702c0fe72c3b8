package io.usher.core.decide.enrollment;

import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.EnrollmentChange;
import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The pool of a host's enrollment. It outlasts the host: an agent with another CA's certificate can register anew. */
public final class EnrolledPool {

    private final HostId id;
    private final HolderName name;

    public EnrolledPool(BrokerView view, LogTime now, HostId host) {
        id = host;
        name = new HolderName(view, now, JoinPurpose.HOST, host.value());
    }

    /** The pool that was recorded. */
    public Optional<PoolId> pool() {
        return name.ofMachine().flatMap(Enrollment::pool);
    }

    /** Decides on the removal of a host, given its events. */
    public Ruling removing(Host host, List<Event> events) {
        boolean needsRecord = name.view().securitySettings().strict()
                && host.settings().agentlessAddress().isEmpty();
        if (name.ofMachine().isEmpty() && !needsRecord) {
            return Ruling.done(events.toArray(Event[]::new));
        }
        Ruling removal = record(enrollment().in(host.pool(), true), EnrollmentChange.HOST_REMOVED, events);
        // A clone's certificate names its machine, and is refused without that.
        return host.isFromTemplate() ? removal : removals().ofHost(id, removal);
    }

    /** Decides on the removal of a host that has joined, but is not registered; empty if there is none. */
    public Optional<Ruling> removingUnregistered() {
        return pool().filter(pool -> removals().hasJoined(JoinPurpose.HOST, id.value()))
                .map(pool -> record(enrollment().in(pool, true), EnrollmentChange.HOST_REMOVED, List.of()))
                .map(removal -> removals().ofHost(id, removal));
    }

    /** Refuses the registration of a host that was removed, and has not joined again. */
    public Optional<Ruling> refuseIfRemoved() {
        return name.needsToken() ? Optional.of(name.refuse(RefusalReason.CERTIFICATE_REVOKED)) : Optional.empty();
    }

    private RemovedMachines removals() {
        return new RemovedMachines(name.view(), name.now());
    }

    /** Decides on the move of a host, given its events. */
    public Ruling moving(PoolId pool, List<Event> events) {
        return record(enrollment().in(pool, enrollment().removed()), EnrollmentChange.MOVED, events);
    }

    private Enrollment enrollment() {
        return name.ofMachine()
                .orElseGet(() -> new Enrollment(
                        JoinPurpose.HOST,
                        name.name(),
                        Optional.empty(),
                        Optional.empty(),
                        name.now(),
                        name.now(),
                        false));
    }

    private Ruling record(Enrollment next, EnrollmentChange change, List<Event> events) {
        return name.recording(
                next,
                change,
                own -> Ruling.done(Stream.concat(events.stream(), own.stream()).toArray(Event[]::new)));
    }
}
