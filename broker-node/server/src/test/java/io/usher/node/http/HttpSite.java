package io.usher.node.http;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.PoolGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.SiteServices;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.web.StaticFiles;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.SaveBackupRequest;
import io.usher.proto.v1.SaveBackupResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sites of one process with the real core behind their pools, called over HTTP on loopback. */
final class HttpSite implements AutoCloseable {

    private final InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private @Nullable CallPort port;
    private final List<ApiServer> servers = new ArrayList<>();
    private final HttpClient client = HttpClient.newHttpClient();
    /** Behind the first site. */
    final LocalReplicatedBroker broker = broker();

    /** Answers a request for a backup. */
    final AtomicReference<Consumer<ServerCallStreamObserver<SaveBackupResponse>>> backups =
            new AtomicReference<>(ServerCallStreamObserver::onCompleted);

    HttpSite(Duration timeout, String... sites) throws IOException {
        StaticFiles pages = new StaticFiles("/io/usher/node/http/pages");
        CallPort.Settings settings = new CallPort.Settings(anywhere, Optional.empty(), timeout);
        List<SiteId> ids = Stream.of(sites).map(SiteId::new).toList();
        ApiPort api = new ApiPort(new ApiServerSettings(anywhere, Optional.empty(), 1 << 20), ids, calls -> {
            port = new CallPort(settings, calls, pages);
            return port;
        });
        for (SiteId site : ids) {
            LocalReplicatedBroker own = servers.isEmpty() ? broker : broker();
            Calls calls = new Calls(own, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
            servers.add(api.serve(new SiteServices(
                    site,
                    new Health(),
                    new Authorization(() -> RoleTable.EMPTY, List.of()),
                    Optional.empty(),
                    List.of(new PoolGrpc(calls), new Backups()))));
        }
    }

    private final class Backups extends BackupServiceGrpc.BackupServiceImplBase {
        @Override
        public void saveBackup(SaveBackupRequest request, StreamObserver<SaveBackupResponse> client) {
            Objects.requireNonNull(backups.get()).accept((ServerCallStreamObserver<SaveBackupResponse>) client);
        }
    }

    private static LocalReplicatedBroker broker() {
        return new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    }

    int port() {
        return Objects.requireNonNull(port).address().orElseThrow().getPort();
    }

    /** Posts JSON to a call, with further headers: a name, its value, and so on. */
    HttpResponse<String> call(String method, String json, String... headers) throws Exception {
        return call(method, json.getBytes(StandardCharsets.UTF_8), headers);
    }

    HttpResponse<String> call(String method, byte[] json, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/" + method))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(json));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Posts an empty request, and returns the answer as it arrives. */
    InputStream stream(String method) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/" + method))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{}"))
                .build();
        return client.send(request, BodyHandlers.ofInputStream()).body();
    }

    /** Sends a request as it is written, line by line, and returns everything until the server closes. */
    String say(String... lines) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(String.join("\r\n", lines).getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Names of the pools of the first site, as it answers. */
    String pools() throws Exception {
        return call("usher.v1.PoolService/ListPools", "{}").body();
    }

    @Override
    public void close() {
        servers.forEach(ApiServer::close);
    }
}
