package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.GrantRole;
import io.usher.core.command.UpdateHost;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.condition.Condition;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostTrust.Proof;
import io.usher.proto.v1.ReportHostIdentityRequest;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import io.usher.proto.v1.TrustHostRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may speak for a host, and whose word about its identity counts. */
class HostIdentityTest {
    private static final HostId WIN1 = new HostId("win1");

    private final ApiFixture api = new ApiFixture().furnish();

    @BeforeEach
    void addAgentlessHost() {
        api.broker.apply(new GrantRole(new IdentityPattern("cn:alice"), Role.ADMIN));
        api.hosts()
                .addHost(AddHostRequest.newBuilder()
                        .setHostId("win1")
                        .setHost(io.usher.proto.v1.Host.newBuilder()
                                .setPool("pools/office")
                                .setAgentlessAddress("win1.example:3389"))
                        .build());
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aGatewayIsNoAgentWhateverItsName() {
        for (String host : List.of("h1", "new")) {
            actAs(host, Role.GATEWAY);
            assertThat(Errors.of(register(host).failure()).message()).contains("only for agentless hosts");
        }
    }

    @Test
    void anAgentDoesNotTakeOverAnAgentlessHost() {
        actAs("win1", Role.AGENT);
        assertThat(Errors.of(register("win1").failure()).message()).contains("the host is agentless");
    }

    @Test
    void aGatewayLosesAHostThatIsNoLongerAgentless() {
        actAs("gw1", Role.GATEWAY);
        FakeAgent gateway = register("win1");
        assertThat(gateway.hasFailed()).isFalse();

        api.broker.apply(new UpdateHost(WIN1, Optional.empty(), HostSettings.DEFAULTS));
        gateway.say(ConnectRequest.newBuilder()
                .setPing(ConnectRequest.Ping.newBuilder().setSequence(1))
                .build());

        assertThat(Errors.of(gateway.failure()).reason()).isEqualTo("PERMISSION_DENIED");
    }

    @Test
    void onlyAPortalProvesACertificate() {
        actAs("gw1", Role.GATEWAY);
        assertThat(report("a", true, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_TRUSTED);
        assertThat(report("b", true, Proof.PROOF_CA)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        assertThat(warnings()).contains("host win1 presents a new certificate", "'usher host trust win1'");

        actAs("gw2", Role.PORTAL);
        assertThat(report("b", true, Proof.PROOF_ADMINISTRATOR)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        assertThat(report("b", true, Proof.PROOF_CA)).isEqualTo(Verdict.VERDICT_TRUSTED);
        assertThat(warnings()).doesNotContain("win1", "agentless");
    }

    @Test
    void kerberosMayProveANewCertificateButNoDowngrade() {
        report("a", true, Proof.PROOF_KERBEROS);

        assertThat(report("b", true, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_KERBEROS_ONLY);
        assertThat(report("a", false, Proof.PROOF_KERBEROS)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        assertThat(warnings()).contains("host win1 no longer uses NLA");

        LogPosition before = view(BrokerView::applied);
        report("a", false, Proof.PROOF_NONE);
        assertThat(view(BrokerView::applied))
                .as("a repeated report writes nothing")
                .isEqualTo(before);
    }

    @Test
    void aSiteWithACaForItsHostsTrustsNoOtherFirstCertificate() {
        api.broker.apply(new UpdateSiteConfig(
                Optional.empty(), List.of(new ConfigEntry("agentless-hosts.ca", List.of("PEM"), "")), 0));

        actAs("gw1", Role.GATEWAY);
        assertThat(report("a", true, Proof.PROOF_CA)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        actAs("gw2", Role.PORTAL);
        assertThat(report("a", true, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        assertThat(warnings()).contains("agentless-hosts.ca does not prove", "'usher host trust win1'");

        assertThat(report("b", true, Proof.PROOF_CA)).isEqualTo(Verdict.VERDICT_TRUSTED);
        assertThat(report("b", true, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_TRUSTED);
    }

    @Test
    void aHostWithoutTlsNeedsConsent() {
        assertThat(report("", false, Proof.PROOF_CA)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        assertThat(report("", false, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_UNTRUSTED);
        assertThat(warnings()).contains("offers no TLS 1.2", "'usher host trust win1'");

        HostIdentityServiceGrpc.newBlockingStub(api.hosts().getChannel())
                .trustHost(TrustHostRequest.newBuilder()
                        .setName("hosts/win1")
                        .setIdentity(HostIdentity.getDefaultInstance())
                        .build());

        assertThat(report("", false, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_TRUSTED);
    }

    @Test
    void aHostThatTurnsTlsOnIsTrustedAtFirstUse() {
        report("", false, Proof.PROOF_NONE);

        assertThat(report("a", true, Proof.PROOF_NONE)).isEqualTo(Verdict.VERDICT_TRUSTED);
    }

    private void actAs(String name, Role role) {
        api.actAs(new Caller(new Identity(List.of("cn:" + name), name, List.of(name), List.of()), Set.of(role), ""));
    }

    private FakeAgent register(String host) {
        FakeAgent agent = new FakeAgent(api);
        agent.say(FakeAgent.registration(host, "pools/office", "another"));
        return agent;
    }

    private Verdict report(String digit, boolean nla, Proof proof) {
        return HostIdentityServiceGrpc.newBlockingStub(api.hosts().getChannel())
                .reportHostIdentity(ReportHostIdentityRequest.newBuilder()
                        .setName("hosts/win1")
                        .setIdentity(HostIdentity.newBuilder()
                                .setCertificateSha256(digit.repeat(64))
                                .setNla(nla))
                        .setProof(proof)
                        .build())
                .getVerdict();
    }

    private String warnings() {
        return String.join("\n", Condition.texts(view(SecurityWarnings::of)));
    }

    private <T> T view(Function<BrokerView, T> query) {
        return api.broker
                .read(Freshness.STALE, Deadline.after(Duration.ofMinutes(1)), query)
                .toCompletableFuture()
                .join()
                .value();
    }
}
