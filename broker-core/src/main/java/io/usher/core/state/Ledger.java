package io.usher.core.state;

import io.usher.core.command.CommandContext;
import io.usher.core.command.Reply;
import io.usher.core.event.Event;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.answer.RememberedAnswer;
import java.util.List;
import java.util.Optional;

/**
 * The only way to change the state: events in order, then the answer, then the clock. Also converts the state to an
 * image and back. Not thread-safe.
 */
public final class Ledger {

    private final State state = new State();
    private final EventApplier applier = new EventApplier(state);

    /** Begins with an image. */
    public static Ledger restore(StateImage image) {
        Ledger ledger = new Ledger();
        State state = ledger.state;
        state.advance(image.applied(), image.now());
        image.site().ifPresent(state::putSite);
        image.brokers().forEach(broker -> state.brokers.put(broker.id(), broker));
        state.security.restore(image.security());
        state.gateways.restore(image.security().gateways(), image.security().acmeChallenges());
        image.pools().forEach(pool -> {
            state.pools.put(pool.id(), pool);
            state.bindings.poolChanged(pool.id());
        });
        image.resources().forEach(state::put);
        image.folders().forEach(state::put);
        image.hosts().forEach(state.hosts::put);
        image.sessions().forEach(state.sessions::restore);
        image.bindings().forEach(state.bindings::put);
        image.pools()
                .forEach(pool ->
                        state.rankings.poolChanged(pool, state.siteSettings().hosts(), state.featureLevel()));
        state.timeLogOffs(state.sessions.all());
        image.ended().forEach(state.ended::put);
        image.actions().forEach(state.actions::put);
        image.cursors().forEach(cursor -> state.cursors.put(cursor.pool(), cursor.host()));
        image.scalings().forEach(scaling -> state.scalings.put(scaling.pool(), scaling));
        state.advice.addAll(image.advice());
        image.schedules().forEach(schedule -> state.schedules.put(schedule.id(), schedule));
        state.notifications.restore(image.notifications());
        image.waiting().entries().forEach(entry -> state.waiting.put(entry, state.poolsOf(entry.resource())));
        state.waiting.restore(image.waiting().ended());
        image.decisions().forEach(decision -> state.decisions.put(decision, state.featureLevel()));
        state.answers.restore(image.answers(), image.answersDroppedEarly());
        image.usage().forEach(state.usage::restore);
        image.pools().forEach(pool -> ledger.applier.recount(pool.id()));
        state.usage.settle(image.now(), false);
        return ledger;
    }

    public BrokerView view() {
        return state;
    }

    /** The remembered answer to the request of the context. */
    public Optional<RememberedAnswer> answerOf(CommandContext context) {
        return context.request().flatMap(state.answers::find);
    }

    /** Writes the results of a command. */
    public void write(CommandContext context, List<Event> events) {
        if (context.position().compareTo(state.applied()) <= 0) {
            throw new Fault("command " + context.position() + " comes after " + state.applied() + " was applied");
        }
        events.forEach(applier::apply);
        state.rankings.settle();
        state.usage.settle(context.now(), state.featureLevel().covers(FeatureLevel.USAGE_HISTORY));
        state.ended.forgetOldest();
        state.actions.forgetOldest();
        state.advance(context.position(), context.now());
    }

    /** Writes a hypothetical event; no time passes and no command belongs to it. */
    public void suppose(Event event) {
        applier.apply(event);
    }

    /** Adds an audit entry, chained to the one before. */
    public void record(AuditEntry entry) {
        state.security.record(entry);
    }

    /** Remembers the answer to a request. */
    public void remember(CommandContext context, long payload, Reply reply) {
        context.request()
                .ifPresent(request ->
                        state.answers.remember(new RememberedAnswer(request, payload, context.now(), reply)));
    }

    /** A consistent copy of the whole state: one pass over the tables, nothing encoded. */
    public StateImage image() {
        return state.image();
    }
}
