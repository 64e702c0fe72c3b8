package io.usher.node.primary;

import io.usher.core.command.Command;
import io.usher.core.command.RecordLead;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.state.BrokerView;
import io.usher.node.process.NanoClock;
import io.usher.node.replication.PrimaryTerm;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records in the log that this broker leads, once for each term, as soon as the site knows the broker. If it is still
 * the primary long after a transfer was ordered, it records this again, which cancels the transfer. Thread-safe.
 */
final class LeadRecorder extends PeriodicDuty {

    /** Longer than a leadership transfer takes, also where elections are slow. */
    static final Duration HAND_OVER = Duration.ofSeconds(30);

    private final PrimaryTerm term;
    private final BrokerId self;
    private final NanoClock clock;
    private volatile Optional<Promotion> latest = Optional.empty();

    /**
     * The latest order that another broker is to lead.
     *
     * @param seenNanos when this broker first saw it
     */
    private record Promotion(LogPosition at, long seenNanos) {}

    LeadRecorder(PrimaryTerm term, ReplicatedBroker broker, BrokerId self, NanoClock clock) {
        super(term, broker);
        this.term = term;
        this.self = self;
        this.clock = clock;
    }

    /** Records the leadership unless a valid record exists. */
    @Override
    Supplier<List<Command>> look(BrokerView view, LogTime now) {
        boolean isDue = isMissing(view) || leadsOn(view);
        return () -> isDue ? List.of(new RecordLead(self, term.number())) : List.of();
    }

    private boolean leadsOn(BrokerView view) {
        Optional<LogPosition> ordered = view.brokers().stream()
                .filter(other -> other.promotion().isPresent())
                .map(BrokerProfile::changed)
                .max(Comparator.naturalOrder());
        if (!latest.map(Promotion::at).equals(ordered)) {
            latest = ordered.map(at -> new Promotion(at, clock.nanoTime()));
        }
        return latest.filter(order -> clock.nanoTime() - order.seenNanos() >= HAND_OVER.toNanos())
                .isPresent();
    }

    private boolean isMissing(BrokerView view) {
        return view.broker(self).isPresent()
                && view.broker(self)
                        .flatMap(BrokerProfile::lead)
                        .filter(lead -> lead.term() >= term.number())
                        .isEmpty();
    }
}
