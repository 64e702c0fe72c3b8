package io.usher.node.gateway.portal;

import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Session;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;

/**
 * The content of an .rdp file's token.
 *
 * <p>The request ids of its assignments begin with its id, and the brokers keep the latest request id of each session.
 * That is how every gateway knows which session a file has opened, and that no other client has taken it since.
 */
final class FileToken {

    private static final int ID_CHARACTERS = 20;

    private final JsonObject content;

    FileToken(JsonObject content) {
        this.content = content;
    }

    /** @param granted the session that the request got at the download */
    static FileToken of(
            Visitor visitor, InetAddress client, Instant expiry, AssignSessionRequest request, String granted) {
        return new FileToken(new JsonObject()
                .put("token", visitor.token())
                .put("ip", client.getAddress())
                .put("until", expiry.getEpochSecond())
                .put("resource", Catalog.id(request.getResource()))
                .put("session", request.getSession())
                // A token has no room for two session names.
                .put("granted", request.getSession().isEmpty() ? granted : "")
                .put("os", request.getClientOs())
                .put("reconnect", request.getReconnect()));
    }

    String sealedWith(Seal seal) {
        return seal.close(Seal.Purpose.RDP_FILE, content);
    }

    /** Derives from the content, since base64 has several texts for the same bytes. It is no secret. */
    String id() {
        return "rdp-" + SignInToken.sha256(content.encode()).substring(0, ID_CHARACTERS);
    }

    String signInToken() {
        return content.getString("token");
    }

    String resource() {
        return "resources/" + content.getString("resource");
    }

    /** Empty if the request names its session. */
    String grantedSession() {
        return content.getString("granted");
    }

    boolean isFor(InetAddress client) {
        return Arrays.equals(content.getBinary("ip"), client.getAddress());
    }

    boolean isExpired(Instant now) {
        return now.getEpochSecond() >= content.getLong("until");
    }

    /** Whether the session got as far as a desktop, and this file was the last to ask for it. */
    boolean owns(Session session) {
        return LaunchState.hasStarted(session) && session.getRequestId().startsWith(id());
    }

    /** Repeats the request of the download. */
    AssignSessionRequest.Builder launch() {
        return AssignSessionRequest.newBuilder()
                .setRequestId(id() + "-" + UUID.randomUUID())
                .setResource(resource())
                // A gateway that has not been upgraded yet issues tokens without it.
                .setClientOs(content.getString("os", ""))
                .setSession(content.getString("session"))
                .setReconnect(content.getBoolean("reconnect"));
    }

    /** Returns a request that cannot start a session or an application. */
    AssignSessionRequest.Builder reconnectTo(Session session) {
        return launch().setSession(session.getName()).setReconnect(true);
    }
}
