package io.usher.node.gateway.portal;

import com.google.common.net.InetAddresses;
import io.usher.client.SiteClient;
import io.usher.node.config.Address;
import io.usher.node.files.RdpFile;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.RequestSource;
import io.usher.node.gateway.site.PortalSettings;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListAgentlessHostsRequest;
import io.usher.proto.v1.ListAgentlessHostsResponse;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Optional;

/** Makes the .rdp file of an assignment ready for a browser. Thread-safe. */
record RdpDownloads(PortalConfig config, PortalSettings settings, FileTokens tokens, SiteClient brokers) {
    private static final int ALWAYS = 1;
    private static final int OWN_SETTINGS = 1;
    private static final int ACCESS_TOKEN = 5;

    /** Returns the file as text, and as the bytes to save. */
    Future<JsonObject> of(Exchange exchange, Visitor visitor, AssignSessionRequest request, Assignment assignment) {
        return agentlessHost(exchange, assignment.getHost(), "")
                .compose(host -> withDomain(exchange, visitor, assignment, host)
                        .map(named -> of(exchange, visitor, request, named, host)));
    }

    private Future<Assignment> withDomain(
            Exchange exchange, Visitor visitor, Assignment assignment, Optional<Host> host) {
        if (host.filter(RdpDownloads::mayUseNla).isEmpty()) {
            return Future.succeededFuture(assignment);
        }
        return exchange.after(settings.awaitDomain()).map(domain -> {
            RdpFile file = RdpFile.parse(assignment.getRdpFile());
            file.set("username", domain.account(visitor.windowsAccount()).toString());
            return assignment.toBuilder().setRdpFile(file.text()).build();
        });
    }

    private JsonObject of(
            Exchange exchange,
            Visitor visitor,
            AssignSessionRequest request,
            Assignment assignment,
            Optional<Host> host) {
        RdpFile file = RdpFile.parse(assignment.getRdpFile());
        // Clients reach an RD Gateway only by HTTPS.
        boolean isTunneled = config.rdpFiles() == PortalConfig.RdpFiles.GATEWAY
                && RequestSource.of(exchange.context()).isSecure();
        if (isTunneled) {
            // The token decides where the tunnel leads. Clients use this name for the certificate and for Kerberos.
            file.set("full address", host.flatMap(RdpDownloads::dnsName).orElse(Catalog.id(assignment.getHost())))
                    .remove("loadbalanceinfo")
                    .set("gatewayhostname", exchange.origin().substring("https://".length()))
                    .set("gatewayusagemethod", ALWAYS)
                    .set("gatewayprofileusagemethod", OWN_SETTINGS)
                    .set("gatewaycredentialssource", ACCESS_TOKEN)
                    .set(
                            "gatewayaccesstoken",
                            tokens.issue(visitor, exchange.client(), request, assignment.getSession()));
        }
        return JsonObject.of("file", file.text(), "bytes", Base64.getEncoder().encodeToString(file.bytes()));
    }

    /** A host without NLA is probably xrdp, which takes a domain for the name of a session type. */
    private static boolean mayUseNla(Host host) {
        return !host.hasTrust() || host.getTrust().getTrusted().getNla();
    }

    /** Microsoft's clients want a name, not an IP address. */
    private static Optional<String> dnsName(Host host) {
        return Optional.of(Address.parse(host.getAgentlessAddress()).host())
                .filter(name -> !InetAddresses.isInetAddress(name));
    }

    /** Empty for a host with an agent. A gateway may not call GetHost. */
    private Future<Optional<Host>> agentlessHost(Exchange exchange, String name, String pageToken) {
        ListAgentlessHostsRequest request =
                ListAgentlessHostsRequest.newBuilder().setPageToken(pageToken).build();
        return exchange.after(brokers.callAsync(HostServiceGrpc.getListAgentlessHostsMethod(), request))
                .compose(page -> {
                    Optional<Host> found = page.getHostsList().stream()
                            .map(ListAgentlessHostsResponse.AgentlessHost::getHost)
                            .filter(host -> host.getName().equals(name))
                            .findFirst();
                    return found.isPresent() || page.getNextPageToken().isEmpty()
                            ? Future.succeededFuture(found)
                            : agentlessHost(exchange, name, page.getNextPageToken());
                });
    }
}
