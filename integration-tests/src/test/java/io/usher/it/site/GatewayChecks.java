package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.pki.PemFiles;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** What the portal's port of a new site offers. */
record GatewayChecks(SetUpSite site) {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    void refusesRdpByName() throws Exception {
        URI portal = portal();
        String cookie = "Cookie: mstshash=guest\r\n";
        int length = 11 + cookie.length() + 8;
        try (Socket client = new Socket(InetAddress.getByName(portal.getHost()), portal.getPort())) {
            // A connection request that offers TLS.
            client.getOutputStream()
                    .write(new byte[] {3, 0, 0, (byte) length, (byte) (length - 5), -32, 0, 0, 0, 0, 0});
            client.getOutputStream().write(cookie.getBytes(StandardCharsets.US_ASCII));
            client.getOutputStream().write(new byte[] {1, 0, 8, 0, 1, 0, 0, 0});

            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(site.machine("m1").log("gateway")).contains("no_resource"));
        }
    }

    void ownCertificateHasNoShortNameAndNoHsts() throws Exception {
        Path certificate = site.machine("m1").root().resolve("var/lib/usher-gateway/portal.crt");
        assertThat(PemFiles.readCertificates(certificate).get(0).getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .contains(portal().getHost())
                .doesNotContain("m1");

        HttpResponse<Void> page = site.browser("m1")
                .build()
                .send(HttpRequest.newBuilder(portal()).timeout(LIMIT).build(), HttpResponse.BodyHandlers.discarding());
        assertThat(page.headers().map())
                .containsKey("content-security-policy")
                .doesNotContainKey("strict-transport-security");
    }

    void bothAreListedWithTheirCertificates() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(site.usher("gateway list"))
                        .containsPattern("gateway-m1 +UP .*\\(\\w+\\)")
                        .containsPattern("gateway-m2 +UP .*\\(\\w+\\)"));
    }

    /** The brokers may have to elect a primary first, which then waits for the whole timeout. */
    void theFirstIsReportedAsDown() throws Exception {
        await().atMost(LIMIT.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(site.usher("gateway list"))
                        .containsPattern("gateway-m1 +DOWN")
                        .containsPattern("gateway-m2 +UP"));
        assertThat(site.usher("cluster status")).contains("gateway gateway-m1 has not reported since");
    }

    private URI portal() throws Exception {
        return URI.create("https://" + site.portal("m1") + "/");
    }
}
