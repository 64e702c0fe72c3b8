package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.node.web.WebServer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The HTTP side of the RD Gateway. A client upgrades an {@link #OUT} request to a WebSocket. Or it reads the response
 * to that request, and sends an {@link #IN} request with the same id on a second connection. Thread-safe.
 */
// Netty reports failed calls through the pipeline and the end of the channel, which are watched.
@SuppressWarnings("FutureReturnValueIgnored")
public final class Tunnels {
    public static final String PATH = "/remoteDesktopGateway/";
    public static final HttpMethod OUT = HttpMethod.valueOf("RDG_OUT_DATA");
    public static final HttpMethod IN = HttpMethod.valueOf("RDG_IN_DATA");

    private static final String CONNECTION_ID = "rdg-connection-id";
    /** For clients whose WebSocket library cannot add headers (MS-TSGU 2.2.3.3). */
    private static final String CONNECTION_ID_PARAMETER = "ConId";

    private static final String WEBSOCKET_KEY = "sec-websocket-key";
    /** Microsoft's client for iOS asks for it. */
    private static final String SUBPROTOCOL = "binary";

    private static final int MAX_FRAME_BYTES = 128 << 10;

    /** Clients skip ten bytes, which make proxies pass the response on. Microsoft's may not know chunks. */
    private static final String ENDLESS_RESPONSE = "HTTP/1.1 200 OK\r\n\r\n" + "\0".repeat(10);

    /** The address keeps others from joining a tunnel whose id they have learnt. */
    private record Pairing(InetAddress client, String id) {}

    private final TunnelAdmission admission;
    private final TunnelLimits limits;
    private final TunnelRegistry registry;

    /** The tunnels that wait for their second connection, all of which count as pending. */
    private final Map<Pairing, Tunnel> unpaired = new ConcurrentHashMap<>();

    /** Creates a gateway without tunnels, and registers its metrics. */
    public Tunnels(TunnelAdmission admission, TunnelLimits limits, PrometheusRegistry metrics) {
        this.admission = admission;
        this.limits = limits;
        this.registry = new TunnelRegistry(limits, new TunnelMetrics(metrics));
    }

    /** Serves a request with one of the two methods. Call it as soon as the request's head has been read. */
    public void accept(HttpServerRequest request, InetAddress client) {
        String id = connectionId(request);
        boolean isWebSocket = request.headers().contains("upgrade", "websocket", true)
                && request.headers().contains(WEBSOCKET_KEY);
        if (id.isEmpty()) {
            refuse(request, client, TunnelFailure.PROTOCOL, "expected the header RDG-Connection-Id, or ?ConId=");
        } else if (request.method().equals(IN)) {
            join(request, new Pairing(client, id));
        } else if (!registry.enterPending(client)) {
            refuse(request, client, TunnelFailure.TOO_MANY_PENDING, "too many tunnels have not authenticated yet");
        } else if (isWebSocket) {
            upgrade(request, client);
        } else {
            respondEndlessly(request, new Pairing(client, id));
        }
    }

    /** Empty if the request has none, or has a malformed query. */
    private static String connectionId(HttpServerRequest request) {
        String header = request.getHeader(CONNECTION_ID);
        try {
            return header == null ? request.getParam(CONNECTION_ID_PARAMETER, "") : header;
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    private void upgrade(HttpServerRequest request, InetAddress client) {
        FullHttpRequest asGet =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, io.netty.handler.codec.http.HttpMethod.GET, PATH);
        asGet.headers()
                .set("connection", "upgrade")
                .set("upgrade", "websocket")
                .set(WEBSOCKET_KEY, request.getHeader(WEBSOCKET_KEY))
                .set("sec-websocket-protocol", request.headers().getAll("sec-websocket-protocol"));
        Channel channel = WebServer.channel(request.connection());
        ClientHandler.takeOver(channel, ClientHandler.Role.WEBSOCKET, connection -> {
            Tunnel tunnel = open(new ClientLink(client, connection, true));
            new WebSocketServerHandshaker13(PATH, SUBPROTOCOL, false, MAX_FRAME_BYTES).handshake(channel, asGet);
            tunnel.readFrom(connection);
            return tunnel;
        });
    }

    private void respondEndlessly(HttpServerRequest request, Pairing pairing) {
        Channel channel = WebServer.channel(request.connection());
        channel.pipeline().remove(HttpResponseEncoder.class);
        Tunnel tunnel = ClientHandler.takeOver(
                channel,
                ClientHandler.Role.OUT,
                connection -> open(new ClientLink(pairing.client(), connection, false)));
        unpaired.put(pairing, tunnel);
        channel.closeFuture().addListener(closed -> unpaired.remove(pairing, tunnel));
        channel.writeAndFlush(Unpooled.copiedBuffer(ENDLESS_RESPONSE, StandardCharsets.US_ASCII));
    }

    private Tunnel open(ClientLink client) {
        Tunnel tunnel = new Tunnel(client, admission, registry);
        tunnel.start(limits);
        return tunnel;
    }

    /**
     * Clients send the request twice: without a body, as HTTP authentication would need it, then with endless chunks.
     */
    private void join(HttpServerRequest request, Pairing pairing) {
        boolean hasPackets = request.headers().contains("transfer-encoding", "chunked", true);
        Tunnel tunnel = hasPackets ? unpaired.remove(pairing) : unpaired.get(pairing);
        if (tunnel == null) {
            refuse(
                    request,
                    pairing.client(),
                    TunnelFailure.UNPAIRED,
                    "no tunnel waits for this connection; a load balancer must send both to the same gateway");
        } else if (hasPackets) {
            ClientHandler.takeOver(WebServer.channel(request.connection()), ClientHandler.Role.IN, connection -> {
                tunnel.execute(() -> tunnel.readFrom(connection));
                return tunnel;
            });
        } else {
            request.response().end();
        }
    }

    private void refuse(HttpServerRequest request, InetAddress client, TunnelFailure failure, String message) {
        registry.failed(client, failure, message);
        request.response()
                .setStatusCode(failure == TunnelFailure.TOO_MANY_PENDING ? 503 : 400)
                .putHeader("content-type", "text/plain")
                .putHeader("connection", "close")
                .end(message + "\n")
                .onComplete(sent -> request.connection().close());
    }
}
