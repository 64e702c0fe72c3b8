package io.usher.node.gateway.portal;

import io.usher.node.files.RdpFile;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.RequestSource;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Base64;

/** Makes the .rdp file of an assignment ready for a browser. Thread-safe. */
record RdpDownloads(PortalConfig.RdpFiles route, FileTokens tokens) {
    private static final int ALWAYS = 1;
    private static final int OWN_SETTINGS = 1;
    private static final int ACCESS_TOKEN = 5;

    /** Returns the file as text, and as the bytes to save. */
    Future<JsonObject> of(Exchange exchange, Visitor visitor, AssignSessionRequest request, Assignment assignment) {
        RdpFile file = RdpFile.parse(assignment.getRdpFile());
        // Clients reach an RD Gateway only by HTTPS.
        boolean isWanted = route == PortalConfig.RdpFiles.GATEWAY
                && RequestSource.of(exchange.context()).isSecure();
        return (isWanted ? tokens.areSupported(exchange, visitor) : Future.succeededFuture(false)).map(isTunneled -> {
            if (isTunneled) {
                // Microsoft's clients want a name here. It is never resolved: the token decides.
                file.set("full address", Catalog.id(assignment.getHost()))
                        .remove("loadbalanceinfo")
                        .set("gatewayhostname", exchange.origin().substring("https://".length()))
                        .set("gatewayusagemethod", ALWAYS)
                        .set("gatewayprofileusagemethod", OWN_SETTINGS)
                        .set("gatewaycredentialssource", ACCESS_TOKEN)
                        .set(
                                "gatewayaccesstoken",
                                tokens.issue(visitor, exchange.client(), request, assignment.getSession()));
            }
            return JsonObject.of(
                    "file", file.text(), "bytes", Base64.getEncoder().encodeToString(file.bytes()));
        });
    }
}
