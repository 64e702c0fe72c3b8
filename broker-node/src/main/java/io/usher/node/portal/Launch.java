package io.usher.node.portal;

import io.usher.node.gateway.AssigningRouter;
import io.usher.proto.v1.Assignment;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * An assignment on its way to the desktop's WebSocket. The browser carries it sealed, so any gateway can take it, and
 * no browser can have a gateway connect anywhere else.
 *
 * @param commandLine the alternate shell; empty for a desktop, and for a host that opens the resource itself
 */
record Launch(String session, String fence, String ticket, List<String> endpoints, String commandLine) {

    static Launch of(Assignment assignment, String commandLine) {
        return new Launch(
                assignment.getSession(),
                assignment.getFence(),
                assignment.getTicket(),
                AssigningRouter.endpoints(assignment),
                assignment.getHostOpensResource() ? "" : commandLine);
    }

    static Launch open(Visitor visitor, String sealed) {
        JsonObject json = visitor.open(Seal.Purpose.LAUNCH, sealed);
        return new Launch(
                json.getString("session"),
                json.getString("fence"),
                json.getString("ticket"),
                json.getJsonArray("endpoints").stream().map(String.class::cast).toList(),
                json.getString("commandLine"));
    }

    String sealedFor(Visitor visitor) {
        JsonObject json = JsonObject.of(
                "session", session,
                "fence", fence,
                "ticket", ticket,
                "endpoints", new JsonArray(endpoints),
                "commandLine", commandLine);
        return visitor.seal().close(Seal.Purpose.LAUNCH, json);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return session;
    }
}
