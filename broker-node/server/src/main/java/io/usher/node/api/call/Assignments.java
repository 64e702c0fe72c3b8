package io.usher.node.api.call;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.resource.ResourceId;
import io.usher.node.api.mapping.AssignmentFormats;
import io.usher.node.api.mapping.SessionMapping;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.Assignment;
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
        CompletionStage<Assignment> plain =
                tickets.of(call, granted).thenApply(ticket -> SessionMapping.toProto(granted, ticket));
        if (forms.wanted().isEmpty()) {
            return plain;
        }
        // Linearizable, since this broker may not have applied the assignment yet.
        return plain.thenCombine(
                call.read(
                        Freshness.LINEARIZABLE,
                        view -> new AssignmentFormats.Target(view.resource(resource), view.host(granted.host()))),
                (assignment, found) -> forms.addTo(assignment, granted.user(), found.value()));
    }
}
