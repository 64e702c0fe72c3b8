package io.usher.core.decide.enrollment;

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

/** The pool of a host's enrollment. It outlasts the host, because an agent may remove its host and register anew. */
public final class EnrolledPool {

    private final HolderName name;

    public EnrolledPool(BrokerView view, LogTime now, HostId host) {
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
        return name.ofMachine().isPresent() || needsRecord
                ? record(enrollment().in(host.pool(), true), EnrollmentChange.HOST_REMOVED, events)
                : Ruling.done(events.toArray(Event[]::new));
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
