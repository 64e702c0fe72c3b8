package io.usher.node.api.enrollment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.hash.Hashing;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.CreatePool;
import io.usher.core.command.FoundSite;
import io.usher.core.command.PermitClone;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewPower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.NewHostCheck;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clone joins with its seed, and its certificate is of no use once its machine is gone. */
class CloneEnrollmentTest {
    private static final HostId HOST = new HostId("lab-001");
    private static final PoolId POOL = new PoolId("lab");

    private final LocalReplicatedBroker site =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));

    @TempDir
    private Path folder = Path.of("");

    private TlsDirectory own;
    private ApiServer server;
    private int machines;

    @BeforeEach
    void start() throws IOException {
        own = new TlsDirectory(folder.resolve("broker"));
        SiteAuthority.found(own, "usher", "b1", List.of("localhost"), Instant.now());
        site.apply(new FoundSite(new SiteId("usher"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        PowerPolicy policy = PowerPolicy.DEFAULTS.withTemplate(Optional.of(new Machine("kvm:image")), 1);
        site.apply(new CreatePool(POOL, "", PoolSettings.DEFAULTS.with(policy)));
        site.apply(new ReviewPower(List.of()));
        Calls calls = new Calls(site, new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
        OwnSite names = new OwnSite(new SiteId("usher"), new BrokerId("b1"), "localhost:7400", List.of());
        server = ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Optional.of(new ApiServerSettings.Tls(
                                own.apiCertificate(), own.apiKey(), Optional.of(own.authority()), false)),
                        1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                List.of(new EnrollmentGrpc(calls, Optional.of(own), names, Clock.systemUTC())));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private <T> T look(Function<BrokerView, T> query) {
        return site.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(10)), query)
                .toCompletableFuture()
                .join()
                .value();
    }

    private LogPosition order() {
        return look(view -> view.host(HOST).orElseThrow().power().orElseThrow().order());
    }

    /** Does what the primary does, and returns the token of the new machine. */
    private JoinTokenText createMachine() throws IOException {
        byte[] secret = {(byte) ++machines};
        site.apply(new ReviewPower(List.of()));
        CloneIdentity identity = new CloneIdentity(new Machine("kvm:vm" + machines), new UUID(0, machines).toString());
        String hash = Hashing.sha256().hashBytes(secret).toString();
        site.apply(new PermitClone(HOST, order(), identity, hash, Duration.ofMinutes(1)));
        site.apply(new ReportPower(HOST, order(), Optional.empty()));
        byte[] authority = SiteAuthority.in(own).orElseThrow().fingerprint();
        return JoinTokenText.ofClone(
                "usher", List.of(new Address("localhost", server.port())), authority, HOST.value(), secret);
    }

    private void deleteMachine() {
        site.apply(new ControlHostPower(HOST, PowerAction.RESET));
        site.apply(new ReportPower(HOST, order(), Optional.empty()));
    }

    /** Returns the agent as its certificate identifies it. */
    private Caller join(JoinTokenText token, String machine, String name) throws Exception {
        TlsDirectory keys = new TlsDirectory(folder.resolve(machine));
        new EnrollmentClient(token, keys.path())
                .join(new JoinRequest(name, List.of(), Optional.empty()), Duration.ofMinutes(1));
        return agent(
                Holder.of(PemFiles.readCertificates(keys.clientCertificate()).get(0))
                        .units());
    }

    private static Caller agent(List<String> units) {
        List<String> names = units.stream().map(unit -> "ou:" + unit).toList();
        return new Caller(new Identity(names, HOST.value(), List.of(HOST.value()), units), Set.of(Role.AGENT), "");
    }

    private boolean mayRegister(Caller agent) {
        RegisterHost command = new RegisterHost(HOST, POOL, "run", "lab-001:3389", HostSettings.DEFAULTS);
        return look(view -> catchThrowable(() -> NewHostCheck.require(view, agent, command)) == null);
    }

    @Test
    void aTokenIsForOneNameAndOneKey() throws Exception {
        JoinTokenText token = createMachine();
        assertThatThrownBy(() -> join(token, "first", "other")).hasMessageContaining("must be lab-001");

        join(token, "first", "lab-001");
        assertThat(mayRegister(join(token, "first", "lab-001")))
                .as("after a repeated join")
                .isTrue();
        assertThatThrownBy(() -> join(token, "thief", "lab-001")).hasMessageContaining("no join token of host lab-001");
    }

    @Test
    void aTokenExpiresWithTheStartTimeout() throws Exception {
        JoinTokenText token = createMachine();
        site.elapse(PowerPolicy.DEFAULTS.startTimeout());

        assertThatThrownBy(() -> join(token, "late", "lab-001")).hasMessageContaining("no join token of host lab-001");
    }

    @Test
    void onlyTheCurrentMachineSpeaksForItsHostAndNoRevocationIsUsedUp() throws Exception {
        Caller first = join(createMachine(), "first", "lab-001");
        deleteMachine();
        Caller second = join(createMachine(), "second", "lab-001");

        assertThat(mayRegister(second)).isTrue();
        assertThat(mayRegister(first)).isFalse();
        assertThat(mayRegister(agent(List.of(SiteAuthority.AGENTS)))).isFalse();
        assertThat(look(BrokerView::roles).revoked()).isEmpty();

        deleteMachine();
        site.apply(new RemoveHost(HOST));
        assertThat(mayRegister(second)).as("as a new host of that name").isFalse();
    }
}
