package io.usher.node.gateway.portal;

import io.usher.node.gateway.AssigningRouter;
import io.usher.proto.v1.Assignment;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * An assignment that the browser passes to the desktop's WebSocket. It is sealed, so any gateway can accept it, and the
 * browser cannot make a gateway connect anywhere else.
 *
 * @param isNew whether the assignment has created the session
 */
record Launch(String session, String fence, String ticket, List<String> endpoints, LaunchTerms terms, boolean isNew) {

    static Launch of(Assignment assignment, LaunchTerms terms) {
        return new Launch(
                assignment.getSession(),
                assignment.getFence(),
                assignment.getTicket(),
                AssigningRouter.endpoints(assignment),
                assignment.getHostOpensResource() ? terms.withoutCommandLine() : terms,
                isNew(assignment));
    }

    /** Whether an assignment has created its session. */
    static boolean isNew(Assignment assignment) {
        return assignment.getRule() == Assignment.Rule.RULE_PLACED
                || assignment.getRule() == Assignment.Rule.RULE_DEDICATED;
    }

    static Launch open(Visitor visitor, String sealed) {
        JsonObject json = visitor.open(Seal.Purpose.LAUNCH, sealed);
        return new Launch(
                json.getString("session"),
                json.getString("fence"),
                json.getString("ticket"),
                json.getJsonArray("endpoints").stream().map(String.class::cast).toList(),
                LaunchTerms.read(json),
                json.getBoolean("isNew", false));
    }

    String sealedFor(Visitor visitor) {
        JsonObject json = JsonObject.of(
                "session",
                session,
                "fence",
                fence,
                "ticket",
                ticket,
                "isNew",
                isNew,
                "endpoints",
                new JsonArray(endpoints));
        return visitor.seal().close(Seal.Purpose.LAUNCH, terms.addTo(json));
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return session;
    }
}
