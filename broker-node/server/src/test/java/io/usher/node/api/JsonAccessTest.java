package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.Health;
import io.usher.node.api.server.SiteServices;
import io.usher.node.http.CallPort;
import io.usher.node.pki.Purpose;
import io.usher.node.web.CertificateHolders;
import io.usher.node.web.StaticFiles;
import io.usher.proto.v1.AssignmentServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The matrix of access.txt once more, for calls over HTTP: whoever may not call with gRPC may not do so with JSON. */
class JsonAccessTest {

    private static final String WITHOUT_ROLE = "stranger";

    @TempDir
    private Path directory;

    private final InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private final List<String> names = new ArrayList<>(List.of(WITHOUT_ROLE));
    private CertificateHolders holders;
    private @Nullable CallPort port;
    private ApiServer server;

    @BeforeEach
    void serve() throws Exception {
        holders = new CertificateHolders(directory);
        holders.issue("broker", Purpose.SERVER);
        holders.issue(WITHOUT_ROLE, Purpose.CLIENT);
        RoleTable table = RoleTable.EMPTY;
        for (Role role : Role.values()) {
            String name = role.name().toLowerCase(Locale.ROOT);
            names.add(name);
            holders.issue(name, Purpose.CLIENT);
            table = table.with(new RoleGrant(new IdentityPattern("cn:" + name), role, new LogPosition(1, 0)));
        }
        RoleTable everybody = table;
        Optional<Tls> tls = Optional.of(
                new Tls(holders.path("broker.crt"), holders.path("broker.key"), Optional.of(holders.path("ca.crt"))));
        SiteId site = new SiteId("test");
        server = new ApiPort(new ApiServerSettings(anywhere, tls, 1 << 20), List.of(site), calls -> {
                    port = new CallPort(new CallPort.Settings(anywhere, tls), calls, StaticFiles.console());
                    return port;
                })
                .serve(new SiteServices(
                        site,
                        new Health(),
                        new Authorization(() -> everybody, List.of()),
                        Optional.empty(),
                        services()));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void everyCellIsAsOverGrpc() throws Exception {
        Map<String, Set<String>> expected = AccessFile.roles();
        expected.keySet().retainAll(unary());
        Map<String, Set<String>> found = new TreeMap<>();
        for (String name : names) {
            HttpClient client = holders.client(Optional.of(name));
            for (String method : unary()) {
                int status = ask(client, method).statusCode();
                assertThat(status).as(name + " asks " + method).isIn(200, 403);
                if (status == 200) {
                    found.computeIfAbsent(method, key -> new TreeSet<>()).add(name);
                }
            }
        }
        assertThat(found).hasSizeGreaterThan(60).isEqualTo(expected);
    }

    @Test
    void nobodyGetsInWithoutACertificateOrByWritingWhoTheyAre() throws Exception {
        String method = "usher.v1.PoolService/CreatePool";

        assertThatThrownBy(() -> ask(holders.client(Optional.empty()), method)).isInstanceOf(IOException.class);
        HttpClient withoutRole = holders.client(Optional.of(WITHOUT_ROLE));
        assertThat(ask(withoutRole, method, "Usher-Origin-Bin", "YQ", "X-Forwarded-Client-Cert", "Subject=\"CN=admin\"")
                        .body())
                .contains("PERMISSION_DENIED", "found cn:stranger with no role");
        assertThat(ask(withoutRole, method, "Authorization", "Bearer x").body())
                .contains("UNAUTHENTICATED", "oidc.issuer is not set");
    }

    private HttpResponse<String> ask(HttpClient client, String method, String... headers) throws Exception {
        URI address = URI.create("https://localhost:"
                + Objects.requireNonNull(port).address().orElseThrow().getPort() + "/" + method);
        HttpRequest.Builder request = HttpRequest.newBuilder(address)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{}"));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static Set<String> unary() throws ReflectiveOperationException, IOException {
        Set<String> unary = new TreeSet<>();
        CompletenessTest.services()
                .forEach(service -> service.getMethods().stream()
                        .filter(method -> method.getType() == MethodType.UNARY)
                        .forEach(method -> unary.add(method.getFullMethodName())));
        return unary;
    }

    /** Services that answer every unary call with nothing. */
    private static List<BindableService> services() throws ReflectiveOperationException, IOException {
        List<BindableService> services = new ArrayList<>();
        CompletenessTest.services().stream()
                .filter(service -> service.getName().startsWith("usher.v1."))
                .filter(service -> !service.getName().equals(AssignmentServiceGrpc.SERVICE_NAME))
                .forEach(service -> {
                    ServerServiceDefinition.Builder builder = ServerServiceDefinition.builder(service.getName());
                    service.getMethods().stream()
                            .filter(method -> method.getType() == MethodType.UNARY)
                            .forEach(method -> answer(builder, method));
                    services.add(builder::build);
                });
        return services;
    }

    private static <Q, A> void answer(ServerServiceDefinition.Builder builder, MethodDescriptor<Q, A> method) {
        A nothing = ((PrototypeMarshaller<A>) method.getResponseMarshaller()).getMessagePrototype();
        builder.addMethod(method, ServerCalls.asyncUnaryCall((request, observer) -> {
            observer.onNext(nothing);
            observer.onCompleted();
        }));
    }
}
