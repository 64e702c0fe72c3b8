package io.usher.core;

import io.usher.core.command.Answer.InventoryTaken;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportInventory;
import io.usher.core.decide.ActionSettlement;
import io.usher.core.decide.Deciders;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event.HostChanged;
import io.usher.core.event.HostChange;
import io.usher.core.model.LogPosition;
import io.usher.core.state.BrokerView;
import io.usher.core.state.answer.RememberedAnswer;
import io.usher.core.state.digest.StateDigest;
import java.util.Optional;

/** Decides commands without executing them. */
public final class DryRun {

    private DryRun() {}

    /**
     * The reply that {@link Broker#apply} would give, with nothing written: no event, no audit entry and no remembered
     * answer. Any number of readers may call it at the same time.
     *
     * @param supposed the context of the command; its position may be {@link LogPosition#untaken()}
     */
    public static Reply of(BrokerView view, CommandContext supposed, Command command) {
        CommandContext context = supposed.notBefore(view.now());
        Optional<RememberedAnswer> known = context.request().flatMap(view::remembered);
        if (known.isPresent()) {
            StateDigest digest = new StateDigest();
            return Broker.answerAgain(known.get(), digest.fingerprint(command, view.featureLevel()), command, digest);
        }
        return Deciders.decide(view, context, command).reply();
    }

    /** The answer to an inventory that would change nothing but its host's epoch, and get no order; else empty. */
    public static Optional<InventoryTaken> withoutNews(BrokerView view, ReportInventory inventory) {
        CommandContext context =
                new CommandContext(view.applied().untaken(), view.now(), Optional.empty(), Optional.empty());
        Ruling ruling = ActionSettlement.complete(view, context, Deciders.decide(view, context, inventory));
        boolean isOnlyHeard = ruling.events().stream()
                .allMatch(event -> event instanceof HostChanged changed && changed.change() == HostChange.HEARD);
        return isOnlyHeard
                        && ruling.reply() instanceof InventoryTaken taken
                        && taken.orders().isEmpty()
                ? Optional.of(taken)
                : Optional.empty();
    }
}
