package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.usher.it.signin.Slapd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * The trust boundaries of a site that the setup commands made. The tests share the site, because it is slow to start,
 * and each also runs alone. Those that need three brokers have an order from 100 on.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SecurityIT {
    private static SetUpSite site;
    private static SecondFactorChecks secondFactor;

    @RegisterExtension
    static final TestWatcher LOGS = new TestWatcher() {
        @Override
        public void testFailed(ExtensionContext context, Throwable cause) {
            try {
                LoggerFactory.getLogger(SecurityIT.class).error("{} failed\n{}", context.getDisplayName(), site.logs());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    @BeforeAll
    static void createTheSite(@TempDir Path folder) throws Exception {
        site = new SetUpSite(folder);
        secondFactor = new SecondFactorChecks(site);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(site.machine("m1").setUp("site create bremen --portal-listen 127.0.0.1:" + taken.getLocalPort()))
                    .contains("The portal was not set up", "usher broker join");
        }
        site.create();
    }

    @AfterAll
    static void switchOff() throws Exception {
        site.close();
    }

    @Test
    @Order(2)
    void thePortalsPortServesOnlyBrowsers() throws Exception {
        GatewayChecks checks = new GatewayChecks(site);
        checks.refusesRdpByName();
        checks.ownCertificateHasNoShortNameAndNoHsts();
    }

    @Test
    @Order(10)
    void thePrintedTokensAreLimited() throws Exception {
        new EnrollmentChecks(site).thePrintedTokensAreLimited();
    }

    @Test
    @Order(40)
    void neitherAHostNorAPortalsKeyGivesMoreThanItNeeds() throws Exception {
        try (HostChecks checks = new HostChecks(site)) {
            checks.hostAccountsGetRolesOnlyIfAllowed();
            checks.aPortalsKeyAloneOpensNoDesktop();
        }
    }

    /** The first to add the other brokers. */
    @Test
    @Order(100)
    void allPortalsFollowTheSitesDirectoryAndProvider(@TempDir Path folder) throws Exception {
        Slapd.assumeInstalled();
        new DirectoryChecks(site, folder).allPortalsFollow();
    }

    @Test
    @Order(105)
    void brokersThatJoinLaterFetchThePassphraseAndTakeBackups() throws Exception {
        site.addBrokers();

        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(site.usher("backup list"))
                        .containsPattern("m2 .*VERIFIED")
                        .containsPattern("m3 .*VERIFIED"));
        // Later tests change keys and certificates, and each change would cost every broker another backup.
        site.usher("backup schedule --off --yes");
    }

    @Test
    @Order(108)
    void allPortalsShareLinksAndTheCountOfWrongPasswords() throws Exception {
        site.addBrokers();
        SignInChecks checks = new SignInChecks(site);
        checks.theConsoleLinkWorksOnce();
        checks.wrongPasswordsCountForTheWholeSiteUntilTheUserIsUnlocked();
    }

    @Test
    @Order(990)
    void onlyAnAdministratorMovesAHost() throws Exception {
        new EnrollmentChecks(site).onlyAnAdministratorMovesAHost();
    }

    /** Before the other brokers join, which have to fetch the key. */
    @Test
    @Order(50)
    void theHelpDesksLinkEnrollsAnAuthenticatorApp() throws Exception {
        secondFactor.enrollOnceAt("m1");
    }

    @Test
    @Order(899)
    void allPortalsFollowTheSitesNameAndCertificate(@TempDir Path folder) throws Exception {
        assumeTrue(Pebble.isInstalled(), "there is no pebble");
        new PortalCertificateChecks(site, folder).allPortalsFollowTheSite();
    }

    @Test
    @Order(900)
    void oneCommandInstallsAPortalCertificate(@TempDir Path folder) throws Exception {
        new PortalCertificateChecks(site, folder).oneCommandInstallsACertificate();
    }

    @Test
    @Order(901)
    void portalsGetAndRenewCertificatesByAcme(@TempDir Path folder) throws Exception {
        assumeTrue(Pebble.isInstalled(), "there is no pebble");
        new PortalCertificateChecks(site, folder).gatewaysOrderAndRenew();
    }

    /** Late, because it revokes the printed tokens. */
    @Test
    @Order(995)
    void theCaIsRotatedUnderLoadAndItsOldKeysAreUseless() throws Exception {
        new RotationChecks(site).rotate();
    }

    @Test
    @Order(996)
    void aHostComesBackAfterRevocation() throws Exception {
        new RejoinChecks(site).aHostComesBackAfterRevocation();
    }

    @Test
    @Order(70)
    void programsHaveCredentialsOfTheirOwn() throws Exception {
        CredentialChecks checks = new CredentialChecks(site);
        checks.theOldKeyEndsWithTheOverlapAndAllEndWithARevocation();
        checks.aCredentialHasOneRoleAndCannotExtendItself();
    }

    @Test
    @Order(71)
    void oneCommandSetsUpPrometheus() throws Exception {
        assumeTrue(CredentialChecks.hasPrometheus(), "there is no prometheus");
        new CredentialChecks(site).prometheusScrapesUntilItsCredentialIsRevoked();
    }

    @Test
    @Order(60)
    void theAccessRecordShowsNamesToReportersOnly() throws Exception {
        new AccessRecordChecks(site).showsNamesToReportersOnly();
    }

    @Test
    @Order(2)
    void aResourceThatBlocksTransfersIsNotGivenToAnRdpClient() throws Exception {
        site.usher("resource create ledger --pool office --block-transfer clipboard-from-host");
        try {
            assertThat(site.machine("home")
                            .attempt("assign --user alice ledger")
                            .output())
                    .contains("BROWSER_REQUIRED");
            assertThat(site.usher("resource get desktop")).contains("(set by ledger in pool office)");
        } finally {
            site.usher("resource delete ledger --yes");
        }
    }

    @Test
    @Order(1000)
    void theSiteOutlivesItsFirstMachine() throws Exception {
        site.addBrokers();
        String session = site.usher("assign --user alice desktop -o name");

        secondFactor.enrollOnceAt("m1");
        secondFactor.awaitKeyAt("m2");
        secondFactor.useACodeAt("m1");
        new GatewayChecks(site).bothAreListedWithTheirCertificates();
        new EnrollmentChecks(site).awaitKeysAtTheOtherBrokers();

        site.machine("m1").kill();

        secondFactor.onlyTheNextCodeWorksAt("m2");
        assertThat(site.usher("assign --user alice desktop -o name")).isEqualTo(session);
        site.awaitPortal("m2");
        assertThat(site.usher("cluster status")).contains("PRIMARY", "SECONDARY", "NO-ANSWER");
        new AccessRecordChecks(site).outlivesTheFirstBroker();
        new EnrollmentChecks(site).theOtherBrokersIssueCertificatesAndLogNoSecret();
        Machine host = site.machine("h1");
        // As a real agent does: h1 joined before m2, and a simulated agent saves nothing.
        Files.writeString(
                host.root().resolve("var/lib/usher-agent/brokers"),
                site.machine("m2").address() + ":7400\n");
        assertThat(host.usher("host leave --yes --root " + host.root())).contains("remove host h1 from the site");
        assertThat(site.usher("host list -o name")).doesNotContain("h1");
        assertThat(host.root().resolve("etc/xrdp/xrdp.ini")).content().contains("port=3389\n");
        new GatewayChecks(site).theFirstIsReportedAsDown();
        new RejoinChecks(site).aBrokerLeavesOnlyIfTheSiteCanDoWithoutIt();
    }
}
