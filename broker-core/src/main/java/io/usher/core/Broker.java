package io.usher.core;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.command.SetLogTime;
import io.usher.core.decide.ActionSettlement;
import io.usher.core.decide.Deciders;
import io.usher.core.decide.common.Ruling;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Fault;
import io.usher.core.state.Ledger;
import io.usher.core.state.StateImage;
import io.usher.core.state.answer.RememberedAnswer;
import io.usher.core.state.audit.AuditWriter;
import io.usher.core.state.digest.StateDigest;
import java.util.List;
import java.util.Optional;

/**
 * The state machine: the same commands in the same order give the same state and the same replies, on every broker. Not
 * thread-safe: one thread applies commands, and readers of the view must keep it from applying meanwhile.
 */
public final class Broker {

    private Ledger ledger;
    private final StateDigest digest = new StateDigest();

    private Broker(Ledger ledger) {
        this.ledger = ledger;
    }

    /** The state before the first command. */
    public static Broker empty() {
        return restore(StateImage.EMPTY);
    }

    /** Continues from an image. */
    public static Broker restore(StateImage image) {
        return new Broker(Ledger.restore(image));
    }

    /**
     * Executes one command: clamps its time, looks for a remembered answer, decides, writes the events, and remembers
     * the answer. Only the first command of a log entry has the entry's stamp. Each later one has the time of the
     * outcome before it, since a command may set log time back.
     *
     * @throws Fault when an invariant is broken; the state must not be used any more
     */
    public Outcome apply(CommandContext proposed, Command command) {
        return apply(proposed, command, Witness.NONE);
    }

    /** The same, and shows a witness the outcome before it is written. */
    public Outcome apply(CommandContext proposed, Command command, Witness witness) {
        CommandContext context = proposed.notBefore(view().now());
        // The fingerprint costs a hash, so it is computed only where it will be kept or compared.
        long payload = context.request().isPresent() ? digest.fingerprint(command, view().featureLevel()) : 0;
        Optional<RememberedAnswer> known = ledger.answerOf(context);
        if (known.isPresent()) {
            ledger.write(context, List.of());
            return new Outcome(
                    context.position(), context.now(), answerAgain(known.get(), payload, command, digest), List.of());
        }
        Ruling decided = Deciders.decide(view(), context, command);
        Ruling ruling = ActionSettlement.complete(view(), context, decided);
        // The former values are gone once the events are written.
        List<AuditEntry> audit = ruling.audit().isEmpty()
                ? AuditWriter.entry(view(), context, command, ruling.reply(), ruling.events())
                        .map(List::of)
                        .orElse(List.of())
                : ruling.audit();
        if (command instanceof SetLogTime set && ruling.reply() instanceof Answer) {
            LogTimeStep step = new LogTimeStep(context.now(), set.time(), context.position());
            ledger = Ledger.restore(step.applyTo(ledger.image()));
            context = context.at(set.time());
        }
        Outcome outcome = new Outcome(context.position(), context.now(), ruling.reply(), ruling.events());
        witness.decided(view(), context, command, outcome);
        ledger.write(context, ruling.events());
        audit.forEach(ledger::record);
        ledger.remember(context, payload, ruling.reply());
        return outcome;
    }

    /** The view for queries, valid until the next command; see {@link BrokerView} for what may be kept. */
    public BrokerView view() {
        return ledger.view();
    }

    /** A consistent copy of the whole state. Costs one pass over the tables. */
    public StateImage image() {
        return ledger.image();
    }

    static Reply answerAgain(RememberedAnswer known, long payload, Command command, StateDigest digest) {
        // The request may have been answered before the feature level was raised.
        return known.payload() == payload || known.payload() == digest.fingerprint(command, FeatureLevel.FIRST)
                ? known.reply()
                : Refusal.of(RefusalReason.REQUEST_ID_REUSED, "request_id", known.request());
    }
}
