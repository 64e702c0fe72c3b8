package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.BeginSignInAttemptRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** What all portals and brokers of a site agree on about sign-ins. Needs three brokers. */
record SignInChecks(SetUpSite site) {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** From where connections to any loopback address come. */
    private static final String CLIENT = "127.0.0.1";

    void theConsoleLinkWorksOnce() throws Exception {
        String token = SetUpSite.find(site.usher("console"), SignInToken.PREFIX + "\\S+");
        String body = "{\"token\": \"" + token + "\"}";

        assertThat(post("m2", "sign-in-link", body).body()).contains("\"staff\":true");
        assertThat(post("m1", "sign-in-link", body).body()).contains("link_ended");
        assertThat(site.usher("sign-in list")).containsPattern("caller +" + CLIENT + " +gateway-m2");
    }

    void wrongPasswordsCountForTheWholeSiteUntilTheUserIsUnlocked() throws Exception {
        String guess = "{\"user\": \"Ulla\", \"password\": \"guess\"}";
        fail("m1", "ulla", "a\\b1\\ulla");
        fail("m2", "a\\b2\\ulla", "ULLA@corp.example");
        fail("m3", "CORP\\ulla");

        assertThat(post("m1", "sign-in", guess).statusCode()).isEqualTo(429);
        assertThat(post("m2", "sign-in", guess).statusCode()).isEqualTo(429);

        site.usher("sign-in unlock ulla");
        assertThat(post("m2", "sign-in", guess).statusCode()).isNotEqualTo(429);
    }

    /** Reports wrong passwords to a broker as the portal of m1 does, since a simulated host checks none. */
    private void fail(String broker, String... names) throws IOException {
        TlsDirectory files = new TlsDirectory(site.machine("m1").root().resolve("var/lib/usher-gateway"));
        ChannelCredentials portal = TlsChannelCredentials.newBuilder()
                .trustManager(files.authority().toFile())
                .keyManager(
                        files.clientCertificate().toFile(), files.clientKey().toFile())
                .build();
        ManagedChannel channel = Grpc.newChannelBuilder(site.machine(broker).address() + ":7400", portal)
                .build();
        try {
            var attempts = SignInAttemptServiceGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT);
            for (String name : List.of(names)) {
                String id = UUID.randomUUID().toString();
                BeginSignInAttemptRequest begin = BeginSignInAttemptRequest.newBuilder()
                        .setAttemptId(id)
                        .setUser(name)
                        .setClientAddress(CLIENT)
                        .build();
                assertThat(attempts.beginSignInAttempt(begin).hasRetryDelay()).isFalse();
                attempts.finishSignInAttempt(FinishSignInAttemptRequest.newBuilder()
                        .setAttemptId(id)
                        .setOutcome(FinishSignInAttemptRequest.Outcome.OUTCOME_WRONG_PASSWORD)
                        .setAccount("ulla")
                        .setClientAddress(CLIENT)
                        .build());
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private HttpResponse<String> post(String machine, String route, String body) throws Exception {
        String origin = "https://" + site.portal(machine);
        HttpRequest request = HttpRequest.newBuilder(URI.create(origin + "/api/" + route))
                .header("origin", origin)
                .header("content-type", "application/json")
                .timeout(LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return site.browser(machine).build().send(request, HttpResponse.BodyHandlers.ofString());
    }
}
