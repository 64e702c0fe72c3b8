package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status.Code;
import io.usher.node.pki.AuthorityBundle;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.AwaitedHolder;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.GetAuthorityStatusRequest;
import io.usher.proto.v1.Rotation;
import io.usher.proto.v1.Rotation.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The site replaces its CAs under load and across a failover, and a copy of a broker's disk is useless afterwards. */
final class RotationChecks {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int PARTLY_DONE = 9;

    private final SetUpSite site;
    private final TlsDirectory administrator;

    RotationChecks(SetUpSite site) throws IOException {
        this.site = site;
        this.administrator = directory("home", ".config/usher/bremen");
    }

    private TlsDirectory directory(String machine, String path) throws IOException {
        return new TlsDirectory(site.machine(machine).root().resolve(path));
    }

    private String api(String machine) throws IOException {
        return site.machine(machine).address() + ":7400";
    }

    void rotate() throws Exception {
        site.addBrokers();
        logIn("laptop");
        CredentialChecks programs = new CredentialChecks(site);
        TlsDirectory skipped = programs.issue("create skipped --role auditor", "skipped");
        TlsDirectory rotated = programs.issue("create rotated --role auditor", "rotated");
        List<String> brokers = List.of(api("m1"), api("m2"), api("m3"));
        Path loot = site.machine("thief").root();
        try (BrokerConnections connections = new BrokerSecurity.MutualTls(
                                administrator.authority(), administrator.clientCertificate(), administrator.clientKey())
                        .connections("test");
                StolenKeys thief = new StolenKeys(
                        directory("m3", "var/lib/usher-tls"),
                        administrator,
                        site.machine("m2").address(),
                        loot)) {
            assertThat(List.of(thief.asAdministrator(), thief.asBroker())).containsOnly(Code.OK);

            SteadyLoad.during(connections, brokers, () -> rotateUntilOnlyTheAbsentAreLeft(connections));
            assertThat(programs.run(skipped, "role whoami")).contains("credential:skipped");
            programs.issue("rotate rotated --overlap 0s", "rotated");
            assertThat(site.usher("ca status")).contains("credential skipped").doesNotContain("credential rotated");
            assertThat(thief.renew()).isEqualTo(Code.UNAUTHENTICATED);
            assertThat(List.of(thief.asAdministrator(), thief.asBroker())).containsOnly(Code.UNAUTHENTICATED);
            restartThePrimary(connections);
            SteadyLoad.during(connections, brokers, this::finishWithoutTheAbsent);

            assertThat(List.of(thief.asAdministrator(), thief.asBroker())).containsOnly(Code.UNAUTHENTICATED);
            thief.reconnect();
            assertThat(List.of(thief.asAdministrator(), thief.asBroker())).doesNotContain(Code.OK);
        }
        everybodyElseHasFollowed();
        assertThat(programs.run(rotated, "credential list")).containsPattern("skipped +auditor +EXPIRED");
        assertThat(programs.run(skipped, "role whoami --timeout 1s")).startsWith("error: ");
    }

    private void logIn(String machine) throws Exception {
        String token = SetUpSite.find(site.usher("token create user traveller"), "usher_\\S+");
        site.machine(machine).usher("login " + token);
    }

    private void rotateUntilOnlyTheAbsentAreLeft(BrokerConnections connections) throws Exception {
        Machine.Result started = site.machine("home").attempt("ca rotate --yes --wait 1s");
        assertThat(started.exit()).as(started.output()).isEqualTo(PARTLY_DONE);
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Rotation rotation = rotation(connections);
            assertThat(rotation.getPhase()).isEqualTo(Phase.PHASE_CLIENTS);
            assertThat(rotation.getWaitingList())
                    .extracting(AwaitedHolder::getId)
                    .doesNotContain("m1", "m2", "m3", "h1", "gateway-m1", "gateway-m2");
        });
        assertThat(site.usher("ca status")).contains("Phase 3 of 5", "user traveller", "--skip-waiting");
    }

    private Rotation rotation(BrokerConnections connections) throws IOException {
        return CertificateAuthorityServiceGrpc.newBlockingStub(connections.to(api("m2")))
                .withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .getAuthorityStatus(GetAuthorityStatusRequest.getDefaultInstance())
                .getRotation();
    }

    /** It comes back with nothing but its files, and another primary goes on. */
    private void restartThePrimary(BrokerConnections connections) throws Exception {
        assertThat(site.usher("cluster status")).contains("'usher ca status'");
        // An election may have chosen m2, whose restart would close the thief's connections.
        site.usher("broker promote m1");
        site.machine("m1").start("broker");
        String restarted = api("m1");
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> SteadyLoad.assign(connections, restarted));
    }

    private void finishWithoutTheAbsent() throws Exception {
        assertThat(site.usher("ca rotate --skip-waiting --yes"))
                .contains("Not renewed:", "The rotation is done")
                .doesNotContain("outgoing", "cannot");
    }

    private void everybodyElseHasFollowed() throws Exception {
        var trusted = AuthorityBundle.read(directory("m1", "var/lib/usher-tls").authority())
                .certificates();
        assertThat(trusted).hasSize(1);
        for (TlsDirectory follower : List.of(
                administrator, directory("h1", "var/lib/usher-agent"), directory("m2", "var/lib/usher-gateway"))) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    AuthorityBundle.read(follower.authority()).certificates())
                            .isEqualTo(trusted));
        }
        site.awaitPortal("m2");
        assertThat(site.machine("laptop").attempt("role whoami --timeout 1s").exit())
                .isNotZero();
        logIn("laptop");
        assertThat(site.machine("laptop").usher("role whoami")).contains("traveller");
    }
}
