package io.usher.node.api;

import static io.usher.node.api.RawMethods.plain;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.CredentialKey;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.VerifiedCertificate;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.api.server.Health;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.testing.SelfSigned;
import io.usher.proto.v1.AssignmentServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks the whole matrix of calls and identities over real connections. What is expected stands in access.txt, written
 * apart from the table of the broker. Behind the door there are services that answer everything.
 */
class AccessMatrixTest {

    private static final String WITHOUT_ROLE = "stranger";
    private static final List<String> ROLES = Arrays.stream(Role.values())
            .map(role -> role.name().toLowerCase(Locale.ROOT))
            .toList();

    @TempDir
    private static Path directory = Path.of("");

    private static final Map<String, SelfSigned> HOLDERS = new LinkedHashMap<>();
    private static Authority authority;
    private static final String BROKER = "broker";
    private static final Map<Role, SelfSigned> PROGRAMS = new EnumMap<>(Role.class);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private volatile RoleTable table = everybody();

    @BeforeAll
    static void makeCertificates() throws IOException {
        authority = Authority.create("test", Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, "authority", authority.credentials());
        for (String holder : ROLES) {
            HOLDERS.put(holder, issue(authority, holder, Purpose.CLIENT));
        }
        HOLDERS.put(WITHOUT_ROLE, issue(authority, WITHOUT_ROLE, Purpose.CLIENT));
        var _ = issue(authority, BROKER, Purpose.SERVER);
        for (Role role : EnumSet.complementOf(EnumSet.of(Role.AGENT, Role.PORTAL))) {
            PROGRAMS.put(
                    role, issue(authority, ProgramCertificate.holder("program-" + PROGRAMS.size()), Purpose.CLIENT));
        }
    }

    private static SelfSigned issue(Authority authority, String name, Purpose purpose) throws IOException {
        Holder holder = new Holder(name, List.of(), purpose == Purpose.SERVER ? List.of("localhost") : List.of());
        return issue(authority, holder, purpose);
    }

    private static SelfSigned issue(Authority authority, Holder holder, Purpose purpose) throws IOException {
        String name = holder.commonName();
        PemFiles.write(directory, name, authority.issue(holder, purpose, Instant.now(), Duration.ofDays(1)));
        return new SelfSigned(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
    }

    private static RoleTable everybody() {
        RoleTable table = RoleTable.EMPTY;
        for (Role role : Role.values()) {
            String name = role.name().toLowerCase(Locale.ROOT);
            table = table.with(new RoleGrant(new IdentityPattern("cn:" + name), role, new LogPosition(1, 0)));
        }
        return table;
    }

    @AfterEach
    @SuppressWarnings("try")
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void everyCellIsAsItShouldBe() throws Exception {
        ApiServer server = start(true);
        Map<String, Set<String>> expected = AccessFile.roles();
        Map<String, Set<String>> found = new TreeMap<>();
        for (String holder : HOLDERS.keySet()) {
            ManagedChannel channel = channel(server, certificate(holder));
            asked(channel).forEach((method, code) -> {
                assertThat(code).as(holder + " asks " + method).isIn(Code.OK, Code.PERMISSION_DENIED);
                if (code == Code.OK) {
                    found.computeIfAbsent(method, key -> new TreeSet<>()).add(holder);
                }
            });
        }
        assertThat(found).isEqualTo(expected);
    }

    @Test
    void aCredentialMayMakeTheCallsOfItsRoleButNoneForMachines() throws Exception {
        ApiServer server = start(true);
        for (Map.Entry<Role, SelfSigned> program : PROGRAMS.entrySet()) {
            ProgramCertificate shown = ProgramCertificate.of(
                            PemFiles.readCertificates(program.getValue().certificate())
                                    .get(0))
                    .orElseThrow();
            CredentialId id = new CredentialId(shown.credential());
            CredentialKey key =
                    new CredentialKey(shown.keySha256(), shown.keySha256(), new LogTime(Long.MAX_VALUE / 2));
            table = table.withCredential(
                    id, Optional.of(new ProgramCredential(id, program.getKey(), Duration.ofDays(1), key, List.of())));
            String role = program.getKey().name().toLowerCase(Locale.ROOT);

            assertThat(Maps.filterValues(asked(channel(server, certificate(program.getValue()))), Code.OK::equals))
                    .as(role)
                    .containsOnlyKeys(Maps.filterValues(AccessFile.read(), cells -> cells.contains(role))
                            .keySet());
        }
    }

    @Test
    void nobodyGetsInWithoutACertificate() throws Exception {
        ManagedChannel channel = channel(
                start(true),
                TlsChannelCredentials.newBuilder()
                        .trustManager(directory.resolve("authority.crt").toFile())
                        .build());

        assertThat(asked(channel).values()).containsOnly(Code.UNAVAILABLE);
    }

    @Test
    void onLoopbackWithoutTlsTheOneLocalAdministratorMayDoEverything() throws Exception {
        assertThat(asked(channel(start(false), InsecureChannelCredentials.create()))
                        .values())
                .containsOnly(Code.OK);
    }

    @Test
    void aRoleCountsFromTheMomentItIsGrantedUntilItIsRevoked() throws Exception {
        ManagedChannel channel = channel(start(true), certificate(WITHOUT_ROLE));
        String method = "usher.v1.PoolService/CreatePool";
        RoleGrant grant = new RoleGrant(new IdentityPattern("cn:str*"), Role.ADMIN, new LogPosition(2, 0));

        assertThat(asked(channel)).containsEntry(method, Code.PERMISSION_DENIED);
        table = table.with(grant);
        assertThat(asked(channel)).containsEntry(method, Code.OK);
        table = table.without(grant);
        assertThat(asked(channel)).containsEntry(method, Code.PERMISSION_DENIED);
    }

    @Test
    void aLoggedOutKeyMayMakeNoCallWhileThePersonsOtherKeyMay(@TempDir Path keys) throws Exception {
        ApiServer server = start(true);
        List<ManagedChannel> logins = new ArrayList<>();
        for (String login : List.of("desk", "laptop")) {
            Holder holder = new Holder("admin", List.of(SiteAuthority.USERS), List.of());
            PemFiles.write(keys, login, authority.issue(holder, Purpose.CLIENT, Instant.now(), Duration.ofDays(1)));
            logins.add(channel(
                    server, certificate(new SelfSigned(keys.resolve(login + ".crt"), keys.resolve(login + ".key")))));
        }
        Map<String, Code> before = asked(logins.getFirst());

        String unit = VerifiedCertificate.unitOfLogin(
                PemFiles.readCertificates(keys.resolve("desk.crt")).getFirst());
        table = table.revoking(new RevokedHolder("cn:admin", unit, new LogTime(System.currentTimeMillis())));

        assertThat(asked(logins.getFirst()).values()).containsOnly(Code.UNAUTHENTICATED);
        assertThat(asked(logins.getLast())).isEqualTo(before).containsValue(Code.OK);
    }

    @Test
    void whoTheConfigurationNamesIsAdministratorWhateverTheTableSays() throws Exception {
        table = RoleTable.EMPTY;
        ManagedChannel channel = channel(start(true, "cn:stranger"), certificate(WITHOUT_ROLE));

        assertThat(asked(channel))
                .containsEntry("usher.v1.RoleService/GrantRole", Code.OK)
                .containsEntry("usher.v1.AgentService/Connect", Code.PERMISSION_DENIED);
    }

    @Test
    void saysWhichRoleIsNeededWhoWasFoundAndWhatToDo() throws Exception {
        Errors denied = error(channel(start(true), certificate(WITHOUT_ROLE)), "usher.v1.PoolService/CreatePool");

        assertThat(denied.reason()).isEqualTo("PERMISSION_DENIED");
        assertThat(denied.message())
                .isEqualTo("PoolService/CreatePool needs one of these roles: admin; found cn:stranger with no role: an"
                        + " administrator grants roles with 'usher role grant'; ask an administrator of the site"
                        + " [PERMISSION_DENIED]");

        table = RoleTable.EMPTY;
        assertThat(error(channel(start(true), certificate("client")), "usher.v1.PoolService/CreatePool")
                        .message())
                .contains("set security.administrators in the broker's configuration");
    }

    @Test
    void aCallThatTheTableDoesNotKnowIsRefusedToEverybody() throws Exception {
        Errors refused = error(channel(start(true), certificate("admin")), "usher.v1.NewService/Try");

        assertThat(refused.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(error(channel(start(false), InsecureChannelCredentials.create()), "usher.v1.NewService/Try")
                        .code())
                .isEqualTo(Code.PERMISSION_DENIED);
    }

    private ApiServer start(boolean secure, String... administrators) throws Exception {
        ApiServerSettings settings = new ApiServerSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                secure
                        ? Optional.of(new Tls(
                                directory.resolve("broker.crt"),
                                directory.resolve("broker.key"),
                                Optional.of(directory.resolve("authority.crt"))))
                        : Optional.empty(),
                1 << 20);
        Authorization door = new Authorization(
                () -> table,
                Arrays.stream(administrators).map(IdentityPattern::new).toList());
        ApiServer server = ApiServer.start(settings, new Health(), door, services());
        opened.add(server);
        return server;
    }

    /**
     * Services that answer every call with nothing; health, reflection and the stream of assignments the server has
     * itself.
     */
    private static List<BindableService> services() throws ReflectiveOperationException, IOException {
        List<BindableService> services = new ArrayList<>();
        for (ServiceDescriptor service : CompletenessTest.services()) {
            if (service.getName().startsWith("usher.v1.")
                    && !service.getName().equals(AssignmentServiceGrpc.SERVICE_NAME)) {
                ServerServiceDefinition.Builder builder = ServerServiceDefinition.builder(service.getName());
                service.getMethods()
                        .forEach(method -> builder.addMethod(plain(method.getFullMethodName()), answering()));
                services.add(builder::build);
            }
        }
        MethodDescriptor<byte[], byte[]> unknown = plain("usher.v1.NewService/Try");
        services.add(() -> ServerServiceDefinition.builder("usher.v1.NewService")
                .addMethod(unknown, answering())
                .build());
        return services;
    }

    private static <Q, A> io.grpc.ServerCallHandler<Q, A> answering() {
        return ServerCalls.asyncServerStreamingCall((request, observer) -> observer.onCompleted());
    }

    /** What each call comes to, all at the same time. */
    private Map<String, Code> asked(ManagedChannel channel) throws ReflectiveOperationException, IOException {
        Map<String, ListenableFuture<Code>> asked = new TreeMap<>();
        for (ServiceDescriptor service : CompletenessTest.services()) {
            service.getMethods()
                    .forEach(method -> asked.put(method.getFullMethodName(), ask(channel, method.getFullMethodName())));
        }
        Map<String, Code> codes = new TreeMap<>();
        asked.forEach((method, code) -> codes.put(method, done(code)));
        return codes;
    }

    private static ListenableFuture<Code> ask(ManagedChannel channel, String method) {
        com.google.common.util.concurrent.SettableFuture<Code> code =
                com.google.common.util.concurrent.SettableFuture.create();
        ClientCalls.asyncServerStreamingCall(
                channel.newCall(plain(method), CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS)),
                new byte[0],
                new StreamObserver<>() {
                    @Override
                    public void onNext(byte[] message) {
                        // A watch of health never ends: it was let in.
                        code.set(Code.OK);
                    }

                    @Override
                    public void onError(Throwable thrown) {
                        code.set(Status.fromThrowable(thrown).getCode());
                    }

                    @Override
                    public void onCompleted() {
                        code.set(Code.OK);
                    }
                });
        return code;
    }

    private static Code done(ListenableFuture<Code> code) {
        try {
            return code.get(30, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | java.util.concurrent.TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    private static Errors error(ManagedChannel channel, String method) {
        return Errors.of(() -> {
            var answers = ClientCalls.blockingServerStreamingCall(
                    channel, plain(method), CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS), new byte[0]);
            answers.forEachRemaining(answer -> {});
        });
    }

    private ChannelCredentials certificate(String holder) throws IOException {
        return certificate(Objects.requireNonNull(HOLDERS.get(holder)));
    }

    private ChannelCredentials certificate(SelfSigned own) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .trustManager(directory.resolve("authority.crt").toFile())
                .keyManager(own.certificate().toFile(), own.key().toFile())
                .build();
    }

    private ManagedChannel channel(ApiServer server, ChannelCredentials credentials) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress("localhost", server.port(), credentials)
                .build();
        opened.add(0, channel::shutdownNow);
        return channel;
    }
}
