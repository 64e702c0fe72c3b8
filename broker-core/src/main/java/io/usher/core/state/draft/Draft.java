package io.usher.core.state.draft;

import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.Reply;
import io.usher.core.event.Event;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.state.BrokerView;
import java.util.List;

/**
 * The state as it would be after some changes of settings. The state itself stays as it is, and must not change
 * meanwhile.
 */
public interface Draft extends BrokerView {

    /** A draft without changes. */
    static Draft of(BrokerView before) {
        return new ProvisionalView(before);
    }

    /** Takes over the result of a change. */
    void add(CommandContext context, Command change, Reply reply, List<Event> events);

    /** The number of changes so far. */
    int changes();

    /** The events of all changes, in order. */
    List<Event> events();

    /** An entry for each change that has an effect, as if it had been made alone. */
    List<AuditEntry> audit();
}
