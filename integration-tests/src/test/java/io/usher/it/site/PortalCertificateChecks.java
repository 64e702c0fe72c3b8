package io.usher.it.site;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.signin.Squid;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Portals get certificates that browsers trust, without anybody editing a file. */
record PortalCertificateChecks(SetUpSite site, Path folder) {
    private static final String SHARED_NAME = "desk.example";
    private static final String OWN_NAME = "own.example";
    private static final String UPLOADED_NAME = "desk.example.net";
    private static final String ORDERED_NAME = "ordered.example";
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    /** What a browser sees. */
    private record Visit(X509Certificate certificate, String response) {}

    /** Before a gateway has ACME settings of its own. */
    void allPortalsFollowTheSite() throws Exception {
        site.addBrokers();
        Path process = site.machine("m2").root().resolve("programs/usher-gateway.service.pid");
        String before = Files.readString(process);
        site.usher("site install-certificate " + pfxIn(folder) + " --name " + ORDERED_NAME);
        try (Pebble pebble = new Pebble(Files.createDirectory(folder.resolve("pebble")));
                Squid proxy = new Squid(folder)) {
            assertThat(visit("m1", UPLOADED_NAME, folder.resolve("root.crt")).certificate())
                    .isEqualTo(visit("m2", UPLOADED_NAME, folder.resolve("root.crt"))
                            .certificate());

            pebble.start(portal("m2"), Duration.ofDays(90));
            site.usher(
                    "site config set " + proxy.setting() + " portal.acme.directory=" + pebble.directoryBehindProxy());
            aGatewaysOwnCertificateComesFirst();
            awaitOutput("cluster status", "TLS with the CA failed");
            site.awaitPortal("m2");

            site.usher("site config set --from-file portal.acme.ca=" + pebble.apiAuthority() + " portal.names="
                    + ORDERED_NAME + " --unset portal.certificate --unset portal.key");
            for (String machine : List.of("m1", "m2")) {
                assertThat(visit(machine, ORDERED_NAME, pebble.root()).response())
                        .contains("strict-transport-security");
                assertThat(gatewayFile(machine, "portal-site.pem")).doesNotExist();
                site.awaitPortal(machine);
            }
            assertThat(process).hasContent(before);
        } finally {
            site.usher("site config unset portal http-proxy");
        }
    }

    private void aGatewaysOwnCertificateComesFirst() throws Exception {
        Path own = Files.createDirectory(folder.resolve("own"));
        Machine m1 = site.machine("m1");
        try {
            m1.usher("gateway install-certificate " + pfxIn(own) + " --root " + m1.root());

            assertThat(visit("m1", UPLOADED_NAME, own.resolve("root.crt")).response())
                    .startsWith("HTTP/1.1");
            awaitOutput("site config show portal -o json", "STATE_OVERRIDDEN");
        } finally {
            Files.deleteIfExists(gatewayFile("m1", "portal-installed.pem"));
            site.usher("security update --portal-url=");
        }
    }

    /** Makes a PFX file from a new CA, root.crt, and returns the arguments that install it. */
    private static String pfxIn(Path directory) throws Exception {
        Authority authority = Authority.create("Corp CA", Instant.now(), Duration.ofDays(99));
        X509Certificate root = authority.credentials().certificate();
        PemFiles.writeCertificate(directory.resolve("root.crt"), root);
        Holder holder = new Holder("portal", List.of(), List.of(UPLOADED_NAME, "192.0.2.1"));
        var own = authority.issue(holder, Purpose.SERVER, Instant.now(), Duration.ofDays(90));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("portal", own.key(), "secret".toCharArray(), new X509Certificate[] {own.certificate(), root});
        try (OutputStream file = Files.newOutputStream(directory.resolve("portal.pfx"))) {
            store.store(file, "secret".toCharArray());
        }
        return directory.resolve("portal.pfx") + " --name " + UPLOADED_NAME + " --password-file "
                + Files.writeString(directory.resolve("password.txt"), "secret\n");
    }

    private Path gatewayFile(String machine, String name) throws IOException {
        return site.machine(machine).root().resolve("var/lib/usher-gateway").resolve(name);
    }

    private void awaitOutput(String command, String text) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(site.usher(command)).contains(text));
    }

    /** All validations arrive at m2. */
    void gatewaysOrderAndRenew() throws Exception {
        site.addBrokers();
        try (Pebble pebble = new Pebble(folder)) {
            pebble.start(portal("m2"), LIFETIME);
            String acme = " --name " + SHARED_NAME + pebble.options();
            Machine m1 = site.machine("m1");

            Machine.Result early = m1.attempt(m1.setupArguments(create() + acme));
            assertThat(early.exit()).as(early.output()).isEqualTo(9);
            assertThat(early.output()).contains("could not validate " + SHARED_NAME, "usher broker join", acme);
            site.awaitPortal("m1");

            site.machine("m2").setUp(site.printed("broker join \\S+") + " --portal-listen " + site.portal("m2") + acme);
            assertThat(m1.setUp(create() + acme)).doesNotContain("Browsers warn");

            Visit first = visit("m1", SHARED_NAME, pebble.root());
            assertThat(first.response()).contains("strict-transport-security");
            assertThat(visit("m2", SHARED_NAME, pebble.root()).certificate().getPublicKey())
                    .isNotEqualTo(first.certificate().getPublicKey());
            assertThat(site.usher("console")).contains(origin(SHARED_NAME) + "/#");
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> !visit("m1", SHARED_NAME, pebble.root())
                            .certificate()
                            .equals(first.certificate()));
            // By its address the portal still presents the gateway's own certificate.
            site.awaitPortal("m1");
        } finally {
            site.usher("security update --portal-url=");
        }
    }

    void oneCommandInstallsACertificate() throws Exception {
        Authority authority = Authority.create("Corp CA", Instant.now(), Duration.ofDays(99));
        Holder holder = new Holder("portal", List.of(), List.of(OWN_NAME));
        PemFiles.write(folder, "own", authority.issue(holder, Purpose.SERVER, Instant.now(), Duration.ofDays(90)));
        Path root = folder.resolve("corp.crt");
        PemFiles.writeCertificate(root, authority.credentials().certificate());
        Machine m1 = site.machine("m1");
        Path installed = gatewayFile("m1", "portal-installed.pem");
        Path process = m1.root().resolve("programs/usher-gateway.service.pid");
        String before = Files.readString(process);
        String install = "gateway install-certificate " + folder.resolve("own.crt") + " " + folder.resolve("own.key")
                + " --chain " + root + " --root " + m1.root();
        try {
            assertThat(m1.attempt(install).output()).contains("it is for " + OWN_NAME, "--name");
            assertThat(installed).doesNotExist();

            assertThat(m1.usher(install + " --name " + OWN_NAME)).contains("must trust the CA 'CN=Corp CA'");

            assertThat(visit("m1", OWN_NAME, root).response()).contains("strict-transport-security");
            assertThat(process).hasContent(before);
            assertThat(site.usher("console")).contains(origin(OWN_NAME) + "/#");
            assertThat(m1.setUp(create() + " --name " + OWN_NAME)).doesNotContain("Browsers warn");
            assertThat(visit("m1", OWN_NAME, root).response()).startsWith("HTTP/1.1");
        } finally {
            Files.deleteIfExists(installed);
            site.usher("security update --portal-url=");
        }
    }

    private String create() throws IOException {
        return "site create bremen --portal-listen " + site.portal("m1");
    }

    private URI portal(String machine) throws IOException {
        return URI.create("https://" + site.portal(machine));
    }

    private String origin(String name) throws IOException {
        return "https://" + name + ":" + portal("m1").getPort();
    }

    /** Waits until a browser that resolves the name to that machine, and trusts only that CA, gets a response. */
    private Visit visit(String machine, String name, Path authority) {
        return await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> visitOnce(portal(machine), name, authority), visit -> true);
    }

    private static Visit visitOnce(URI portal, String name, Path authority) throws Exception {
        try (Socket plain = new Socket(portal.getHost(), portal.getPort());
                SSLSocket tls = (SSLSocket)
                        Pebble.trusting(authority).getSocketFactory().createSocket(plain, name, 443, true)) {
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            tls.setSSLParameters(parameters);
            tls.setSoTimeout(30_000);
            tls.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + name + "\r\nConnection: close\r\n\r\n").getBytes(US_ASCII));
            String response = new String(tls.getInputStream().readAllBytes(), US_ASCII);
            return new Visit((X509Certificate) tls.getSession().getPeerCertificates()[0], response);
        }
    }
}
