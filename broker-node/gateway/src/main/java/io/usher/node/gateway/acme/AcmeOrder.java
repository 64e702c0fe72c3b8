package io.usher.node.gateway.acme;

import io.usher.node.config.AcmeSettings;
import io.usher.node.pki.Authority;
import io.usher.node.pki.OwnKeys;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ServerCertificate;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.TlsAlpn01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** Orders a certificate for a new key (RFC 8555). Each gateway has an account of its own. */
record AcmeOrder(AcmeSettings settings, Path accountKey, SiteChallenges challenges)
        implements Callable<ServerCertificate> {

    /** For each step of the CA. Shorter than the site keeps a challenge. */
    private static final Duration STEP = Duration.ofSeconds(90);

    @Override
    public ServerCertificate call() throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
        Order order = login().newOrder().domains(settings.names()).create();
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                validate(authorization);
            }
        }
        KeyPair keys = Authority.newKeys();
        if (order.waitUntilReady(STEP) == Status.READY) {
            order.execute(keys);
        }
        if (order.waitForCompletion(STEP) != Status.VALID) {
            throw new AcmeException("the CA refused the order: " + text(order.getError()));
        }
        ServerCertificate issued =
                ServerCertificate.of(order.getCertificate().getCertificateChain(), keys.getPrivate());
        if (!issued.chain().get(0).getPublicKey().equals(keys.getPublic())
                || !settings.names().stream().allMatch(issued::covers)) {
            throw new AcmeException("the CA issued a certificate for another key or other names");
        }
        return issued;
    }

    /** The CA returns the existing account of a key that it knows. */
    private Login login() throws AcmeException, IOException, GeneralSecurityException {
        HttpClient http = httpClient();
        Session session = new Session(settings.directory(), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings network) {
                return http;
            }
        });
        AccountBuilder account = new AccountBuilder().agreeToTermsOfService().useKeyPair(OwnKeys.in(accountKey));
        settings.email().ifPresent(account::addEmail);
        return account.createLogin(session);
    }

    private HttpClient httpClient() throws IOException, GeneralSecurityException {
        HttpClient.Builder http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL);
        if (settings.authorities().isPresent()) {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    null,
                    new TrustManager[] {ReloadedTls.trust(settings.authorities().get())},
                    null);
            http.sslContext(tls);
        }
        return http.build();
    }

    private void validate(Authorization authorization) throws AcmeException, IOException, InterruptedException {
        String name = authorization.getIdentifier().getDomain();
        TlsAlpn01Challenge challenge = authorization
                .findChallenge(TlsAlpn01Challenge.class)
                .orElseThrow(() -> new AcmeException("the CA offers no TLS-ALPN-01 challenge for " + name));
        byte[] digest = challenge.getAcmeValidation();
        challenges.create(name, digest);
        try {
            challenge.trigger();
            if (challenge.waitForCompletion(STEP) != Status.VALID) {
                throw new AcmeException("the CA could not validate " + name + " (" + text(challenge.getError())
                        + "); it must reach port 443 of that name, and every gateway there must have the name");
            }
        } finally {
            challenges.delete(name, digest);
        }
    }

    private static String text(Optional<Problem> problem) {
        return problem.map(Problem::toString).orElse("it gave no reason");
    }
}
