package io.usher.node.gateway.portal.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.usher.node.config.Address;
import io.usher.node.gateway.portal.rdp.RelayException;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.rdp.FirstPacket;
import io.usher.node.rdp.GatewayReason;
import io.usher.node.tls.ReloadedTls;
import io.usher.testing.FreePorts;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Tunnels on a TLS server with two event loops, and a host to which the token {@code good} leads. */
final class TunnelFixture implements Closeable {
    static final String TICKET = "the-ticket";
    static final int IDLE_SECONDS = 3;

    final ServerSocket host = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    final Promise<TunnelTarget> slowVerdict = Promise.promise();

    private final int port = FreePorts.next(1);
    private final Address closedPort = Address.parse("127.0.0.1:" + FreePorts.next(1));
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final PrometheusRegistry metrics = new PrometheusRegistry();
    private final Vertx vertx =
            Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2).setPreferNativeTransport(true));
    private final List<Closeable> opened = new ArrayList<>();

    TunnelFixture(Path folder, TunnelLimits limits) throws IOException, GeneralSecurityException {
        Authority authority = Authority.create("test", Instant.now(), Duration.ofDays(1));
        Holder holder = new Holder("portal", List.of(), List.of("127.0.0.1"));
        PemFiles.write(folder, "portal", authority.issue(holder, Purpose.SERVER, Instant.now(), Duration.ofDays(1)));
        PemFiles.writeCertificate(
                folder.resolve("ca.crt"), authority.credentials().certificate());
        tls.init(null, new TrustManager[] {ReloadedTls.trust(folder.resolve("ca.crt"))}, null);
        host.setSoTimeout(TunnelClient.TIMEOUT_MILLIS);
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setSendBufferSize(1 << 16)
                .setReceiveBufferSize(1 << 16)
                .setIdleTimeout(IDLE_SECONDS)
                .setKeyCertOptions(KeyCertOptions.wrap(
                        ReloadedTls.key(folder.resolve("portal.crt"), folder.resolve("portal.key"))));
        Tunnels tunnels = new Tunnels((token, client) -> admit(token), limits, metrics);
        Supplier<Deployable> server = () -> context -> vertx.createHttpServer(options)
                .requestHandler(request -> tunnels.accept(
                        request, InetAddresses.forString(request.remoteAddress().hostAddress())))
                .listen(port, "127.0.0.1");
        vertx.deployVerticle(server, new DeploymentOptions().setInstances(2)).await();
    }

    private Future<TunnelTarget> admit(String token) {
        return switch (token) {
            case "good" -> Future.succeededFuture(target());
            case "down" -> Future.succeededFuture(target(List.of(closedPort), TICKET, Optional.empty()));
            case "third" -> {
                TunnelTarget second = target(target().addresses(), "another-ticket", Optional.of(target()));
                yield Future.succeededFuture(target(List.of(closedPort), "unused", Optional.of(second)));
            }
            case "slow" -> slowVerdict.future();
            case "bug" -> throw new IllegalStateException("a bug");
            default -> Future.failedFuture(new RelayException(GatewayReason.BAD_TOKEN, "unknown token"));
        };
    }

    /** The host is at the second address. */
    TunnelTarget target() {
        return target(List.of(closedPort, Address.parse("127.0.0.1:" + host.getLocalPort())), TICKET, Optional.empty());
    }

    private static TunnelTarget target(List<Address> addresses, String ticket, Optional<TunnelTarget> next) {
        return new TunnelTarget(
                "s",
                addresses,
                ticket,
                cause -> CompletableFuture.completedFuture(next),
                // No tunnel may close just because the brokers are unavailable.
                () -> Future.failedFuture("no broker"));
    }

    TunnelClient.Route from(String address) {
        return new TunnelClient.Route(tls.getSocketFactory(), port, address);
    }

    TunnelClient open(TunnelClient.Transport transport) throws IOException {
        return keep(TunnelClient.open(from("127.0.0.1"), transport, ""));
    }

    /** Takes a new tunnel up to its data, and returns the host's end. */
    Socket connect(TunnelClient client) throws IOException {
        assertThat(client.present("good")).isZero();
        assertThat(client.openChannel("desk.example", 3389)).isZero();
        client.startRdp();
        return acceptTicket();
    }

    Socket acceptTicket() throws IOException {
        Socket socket = keep(host.accept());
        socket.setSoTimeout(TunnelClient.TIMEOUT_MILLIS);
        byte[] expected = FirstPacket.offeringTls(TICKET);
        assertThat(socket.getInputStream().readNBytes(expected.length)).isEqualTo(expected);
        return socket;
    }

    <T extends Closeable> T keep(T resource) {
        opened.add(resource);
        return resource;
    }

    /**
     * Returns the value of a metric below {@code usher_portal_}, summed over the series that have these label values.
     */
    long metric(String name, String... labelValues) {
        return (long) metrics.scrape().stream()
                .filter(metric -> metric.getMetadata().getName().equals("usher_portal_" + name))
                .flatMap(metric -> metric.getDataPoints().stream())
                .filter(point ->
                        point.getLabels().stream().map(Label::getValue).toList().containsAll(List.of(labelValues)))
                .mapToDouble(point -> point instanceof CounterSnapshot.CounterDataPointSnapshot counter
                        ? counter.getValue()
                        : ((GaugeSnapshot.GaugeDataPointSnapshot) point).getValue())
                .sum();
    }

    @Override
    public void close() throws IOException {
        vertx.close().await();
        host.close();
        for (Closeable resource : opened) {
            resource.close();
        }
    }
}
