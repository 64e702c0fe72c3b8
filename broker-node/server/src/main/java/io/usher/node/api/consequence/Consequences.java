package io.usher.node.api.consequence;

import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.decide.Deciders;
import io.usher.core.decide.common.Ruling;
import io.usher.core.state.BrokerView;
import io.usher.core.state.draft.Draft;
import io.usher.proto.v1.Consequence;
import java.util.List;

/** Computes the consequences of a command. Every way of making a change shows this list, and none has its own. */
public final class Consequences {

    private Consequences() {}

    /**
     * Returns those that need a confirmation first; none for a command that is refused, or was answered before.
     *
     * @throws ApiException for a change that no confirmation makes right
     */
    public static List<Consequence> of(BrokerView view, CommandContext supposed, Command command) {
        if (supposed.request().flatMap(view::answer).isPresent()) {
            return List.of();
        }
        CommandContext context = supposed.notBefore(view.now());
        Ruling ruling = Deciders.decide(view, context, command);
        if (ruling.reply() instanceof Refusal) {
            return List.of();
        }
        Draft after = Draft.of(view);
        after.add(context, command, ruling.reply(), ruling.events());
        Transition change = new Transition(view, after, context.now());
        TemplateGuard.check(change);
        Findings found = new Findings();
        new MachineEffects(change, found).find();
        new OwnerEffects(change, found).find();
        new SessionEffects(change, found).find();
        new ProtectionEffects(change, found).find();
        new AccessEffects(change, found).find();
        new KeyEffects(change, found).find();
        new IneffectiveChanges(change, found).find();
        return found.list();
    }
}
