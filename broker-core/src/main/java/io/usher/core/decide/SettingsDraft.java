package io.usher.core.decide;

import io.usher.core.command.Answer;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Refusal;
import io.usher.core.command.Reply;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.state.BrokerView;
import io.usher.core.state.draft.Draft;
import java.util.List;

/** Decides changes of settings one after the other, each as if those before it had been made. Writes nothing. */
public final class SettingsDraft {

    static final CommandTable<SettingsDraft> COMMANDS =
            CommandTable.of(SettingsDraft::new).on(ChangeSettings.class, SettingsDraft::decide);

    private final Draft draft;
    private final CommandContext context;

    /** @param context that all changes have in common */
    public SettingsDraft(BrokerView before, CommandContext context) {
        this.draft = Draft.of(before);
        this.context = context;
    }

    private Ruling decide(ChangeSettings command) {
        for (int i = 0; i < command.changes().size(); i++) {
            if (add(command.changes().get(i)) instanceof Refusal refusal) {
                return new Ruling(refusal.with("change", i), List.of());
            }
        }
        return new Ruling(new Answer.Done(), draft.events(), draft.audit());
    }

    /** The state with the changes so far. */
    public BrokerView view() {
        return draft;
    }

    /** Decides one more change; one that is refused has no effect on later ones. */
    public Reply add(Command change) {
        CommandContext own = context.part(draft.changes() + 1);
        Ruling ruling = Deciders.decide(draft, own, change);
        if (ruling.reply() instanceof Answer) {
            draft.add(own, change, ruling.reply(), ruling.events());
        }
        return ruling.reply();
    }
}
