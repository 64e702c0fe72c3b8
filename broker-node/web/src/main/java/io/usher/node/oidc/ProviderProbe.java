package io.usher.node.oidc;

import com.google.common.base.Throwables;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.usher.node.siteconfig.ProbeSteps;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.text.ParseException;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Tests as much of a provider as is possible without a user. Blocks. */
public record ProviderProbe(OidcClientSettings settings, ProxySelector proxy, URI redirect, ProbeSteps steps) {
    private static final Set<String> CLIENT_ERRORS = Set.of("invalid_client", "unauthorized_client");

    /** Runs the test. */
    public void run() throws InterruptedException {
        try {
            checkProvider();
            checkClient();
        } catch (IOException e) {
            steps.fail(
                    e.getCause() instanceof SSLException
                            ? "TLS failed: " + Throwables.getRootCause(e).getMessage()
                            : String.valueOf(e.getMessage()).replaceAll("[\\w.]+Exception: ", ""));
        } catch (ParseException e) {
            steps.fail("the response is not valid OpenID Connect JSON");
        }
        steps.note("Redirect URI", "register " + redirect + ", and the same for each other name of the portal");
    }

    private void checkProvider() throws IOException, InterruptedException, ParseException {
        URI issuer = settings.tokens().issuer();
        KeySource provider = new KeySource(settings.tokens(), KeySource.TIME, proxy);
        steps.begin(
                "Read the discovery document",
                OidcSettings.issuerProblem(issuer)
                        .map(problem -> "sign-in.oidc.issuer " + problem)
                        .orElse("check sign-in.oidc.issuer, the firewall, http-proxy and sign-in.oidc.ca"));
        Map<String, Object> document = provider.uncheckedDocument();
        steps.pass("found");
        steps.begin("Compare the issuer", "set sign-in.oidc.issuer to exactly that");
        provider.requireIssuer(document);
        steps.pass(issuer.toString());
        steps.begin("Read the signing keys", "the provider must publish RSA or ECDSA keys that this gateway can fetch");
        int keys = provider.keys(document).size();
        if (keys == 0) {
            throw new IOException("there are none");
        }
        steps.pass(keys + " found");
    }

    /** Redeems a code that does not exist. Most providers authenticate the client before they look at the code. */
    private void checkClient() throws IOException, InterruptedException, ParseException {
        steps.begin("Authenticate the client", "check sign-in.oidc.client-id and sign-in.oidc.client-secret");
        ProviderEndpoints endpoints =
                new ProviderEndpoints(settings, new KeySource(settings.tokens(), KeySource.TIME, proxy));
        endpoints.required("authorization_endpoint");
        KeySource.Answer answer = endpoints.post(Map.of(
                "grant_type", "authorization_code",
                "code", OidcClient.random(),
                "redirect_uri", redirect.toString(),
                "code_verifier", OidcClient.random()));
        Map<String, Object> body =
                answer.body().strip().startsWith("{") ? JSONObjectUtils.parse(answer.body()) : Map.of();
        if (answer.status() == 401 || CLIENT_ERRORS.contains(String.valueOf(body.get("error")))) {
            steps.fail("the provider rejected the client: " + OidcClient.error(body));
        } else if (body.containsKey("error")) {
            steps.pass("not rejected; some providers check the secret only at a sign-in");
        } else {
            steps.fail(answer.uri() + " returned HTTP status " + answer.status());
        }
    }
}
