package io.usher.node.api.call;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.resource.ResourceId;
import io.usher.node.api.mapping.AssignmentFormats;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.Assignment;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Turns an assignment of the core into the answer for a client: with its ticket, in the requested formats. Thread-safe.
 */
public final class Assignments {

    private final Tickets tickets;

    public Assignments(Tickets tickets) {
        this.tickets = tickets;
    }

    public CompletionStage<Assignment> of(Call call, Granted granted, ResourceId resource, AssignmentFormats forms) {
        CompletionStage<String> ticket = tickets.of(call, granted);
        if (!forms.needResource()) {
            return ticket.thenApply(
                    text -> forms.addTo(SessionMapping.toProto(granted, text), granted.user(), Optional.empty()));
        }
        // Linearizable, since this broker may not have applied the assignment yet.
        return ticket.thenCombine(
                call.read(Freshness.LINEARIZABLE, view -> view.resource(resource)),
                (text, found) -> forms.addTo(SessionMapping.toProto(granted, text), granted.user(), found.value()));
    }
}
