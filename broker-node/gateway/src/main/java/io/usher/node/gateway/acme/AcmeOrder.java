package io.usher.node.gateway.acme;

import io.usher.node.config.AcmeSettings;
import io.usher.node.gateway.acme.CertificateIssuer.RenewalWindow;
import io.usher.node.pki.Authority;
import io.usher.node.pki.OwnKeys;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ServerCertificate;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.TlsAlpn01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Orders a certificate for a new key (RFC 8555). Each gateway has an account of its own. */
record AcmeOrder(AcmeSettings settings, Path accountKey, SiteChallenges challenges, ProxySelector proxy)
        implements CertificateIssuer {

    private static final Logger LOG = LoggerFactory.getLogger(AcmeOrder.class);

    /** For each step of the CA. Shorter than the site keeps a challenge. */
    private static final Duration STEP = Duration.ofSeconds(90);

    @Override
    public ServerCertificate order(Optional<ServerCertificate> replaced)
            throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
        Order order = create(login(session()), replaced);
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

    @Override
    public Optional<RenewalWindow> renewalWindow(ServerCertificate certificate)
            throws AcmeException, IOException, GeneralSecurityException {
        Session session = session();
        if (!hasRenewalInfo(session)) {
            return Optional.empty();
        }
        RenewalInfo info = login(session).bindRenewalInfo(certificate.chain().get(0));
        Optional<Instant> askAgain = info.fetch();
        return Optional.of(new RenewalWindow(info.getSuggestedWindowStart(), info.getSuggestedWindowEnd(), askAgain));
    }

    /** A CA may exempt an order that names its predecessor from rate limits. */
    private Order create(Login login, Optional<ServerCertificate> replaced) throws AcmeException {
        if (replaced.isPresent() && hasRenewalInfo(login.getSession())) {
            try {
                return login.newOrder()
                        .domains(settings.names())
                        .replaces(replaced.get().chain().get(0))
                        .create();
            } catch (AcmeRateLimitedException e) {
                throw e;
            } catch (AcmeServerException e) {
                // As after an order whose certificate was never saved, or with a new account key.
                LOG.info("the CA refused a replacement, so a new certificate is ordered: {}", e.getType());
            }
        }
        return login.newOrder().domains(settings.names()).create();
    }

    private static boolean hasRenewalInfo(Session session) throws AcmeException {
        return session.resourceUrlOptional(Resource.RENEWAL_INFO).isPresent();
    }

    private Session session() throws IOException, GeneralSecurityException {
        HttpClient http = httpClient();
        return new Session(settings.directory(), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings network) {
                return http;
            }
        });
    }

    /** The CA returns the existing account of a key that it knows. */
    private Login login(Session session) throws AcmeException, IOException, GeneralSecurityException {
        AccountBuilder account = new AccountBuilder().agreeToTermsOfService().useKeyPair(OwnKeys.in(accountKey));
        settings.email().ifPresent(account::addEmail);
        return account.createLogin(session);
    }

    private HttpClient httpClient() throws IOException, GeneralSecurityException {
        HttpClient.Builder http = HttpClient.newBuilder()
                .proxy(proxy)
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
