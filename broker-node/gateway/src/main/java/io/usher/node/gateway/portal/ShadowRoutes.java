package io.usher.node.gateway.portal;

import io.usher.client.ChannelSettings;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.portal.http.Replies;
import io.usher.node.gateway.portal.rdp.ChannelRules;
import io.usher.node.gateway.portal.rdp.Destination;
import io.usher.node.gateway.portal.rdp.HostVerifier;
import io.usher.node.gateway.portal.rdp.LogonData;
import io.usher.node.rdp.Reason;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.ShadowServiceGrpc;
import io.usher.proto.v1.StartShadowRequest;
import io.usher.proto.v1.StartShadowResponse;
import io.usher.proto.v1.Transfer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Lets the help desk ask to see a session, which {@link DesktopRoute} then relays. Thread-safe. */
record ShadowRoutes(SiteClient brokers, SignInCookies cookies) {

    private static final List<Role> HELPERS = List.of(Role.ROLE_ADMIN, Role.ROLE_OPERATOR);

    /** The ticket alone admits the helper, and the desktop keeps its own keyboard layout. */
    private static final LogonData NO_LOGON = new LogonData("", "", "", 0);

    private static final Set<Transfer> BLOCKED =
            Set.of(Transfer.TRANSFER_CLIPBOARD_TO_HOST, Transfer.TRANSFER_CLIPBOARD_FROM_HOST);

    void addTo(Router router) {
        router.post("/api/shadow").handler(Replies.json(cookies.required(this::ask)));
    }

    private Future<JsonObject> ask(Exchange exchange, Visitor visitor) {
        StartShadowRequest request = StartShadowRequest.newBuilder()
                .setSession(exchange.text("session"))
                .setControl(exchange.flag("control"))
                .setAttempt(exchange.text("attempt"))
                .build();
        return exchange.after(brokers.callAsync(
                        ShadowServiceGrpc.getStartShadowMethod(),
                        request,
                        brokers.timeout(),
                        ChannelSettings.token(visitor::token)))
                .map(response -> answer(visitor, response))
                .recover(cause -> Future.failedFuture(explained(cause)));
    }

    /** Only staff get this far, so they may read why the host cannot do it. */
    private static Throwable explained(Throwable cause) {
        String reason = CallFailures.reason(cause);
        return reason.equals("cannot_shadow") || reason.equals("agent_unavailable")
                ? new PortalException(409, new Reason.Other(reason), CallFailures.message(cause))
                : cause;
    }

    private static JsonObject answer(Visitor visitor, StartShadowResponse response) {
        String outcome = response.getOutcome().name().replace("OUTCOME_", "").toLowerCase(Locale.ROOT);
        JsonObject answer = JsonObject.of("outcome", outcome, "user", response.getUser());
        if (response.getOutcome() != StartShadowResponse.Outcome.OUTCOME_ACCEPTED) {
            return answer;
        }
        JsonObject way = JsonObject.of(
                "endpoints", new JsonArray(response.getEndpointsList()),
                "ticket", response.getTicket(),
                "certificate", response.getCertificateSha256().toByteArray());
        return answer.put("launch", visitor.seal().close(Seal.Purpose.SHADOW, way));
    }

    /** Returns where a token leads; empty if it is not one of this sign-in for a shared screen. */
    static Optional<Destination> destination(Visitor visitor, String token) {
        return visitor.seal()
                .open(Seal.Purpose.SHADOW, token)
                .map(way -> new Destination(
                        way.getJsonArray("endpoints").stream()
                                .map(endpoint -> Address.parse((String) endpoint))
                                .toList(),
                        way.getString("ticket"),
                        HostVerifier.pinned(way.getBinary("certificate")),
                        NO_LOGON,
                        ChannelRules.blocking(BLOCKED),
                        Optional.empty()));
    }

    /** Whether a person may go on seeing a shared screen. */
    static boolean isHelper(Visitor visitor) {
        return !Collections.disjoint(visitor.signIn().getRolesList(), HELPERS);
    }
}
