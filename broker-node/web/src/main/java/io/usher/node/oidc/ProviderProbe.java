package io.usher.node.oidc;

import com.google.common.base.Throwables;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.usher.node.siteconfig.ProbeSteps;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import javax.net.ssl.SSLException;
import net.minidev.json.JSONObject;

/** Tests as much of a provider as is possible without a user. Blocks. */
public record ProviderProbe(OidcClientSettings settings, ProxySelector proxy, URI redirect, ProbeSteps steps) {
    private static final List<ErrorObject> CLIENT_ERRORS =
            List.of(OAuth2Error.INVALID_CLIENT, OAuth2Error.UNAUTHORIZED_CLIENT);

    /** Runs the test. */
    public void run() throws InterruptedException {
        try {
            checkClient(checkProvider());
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

    private Provider checkProvider() throws IOException, InterruptedException, ParseException {
        URI issuer = settings.tokens().issuer();
        Provider provider = new Provider(settings.tokens(), Provider.TIME, proxy);
        steps.begin(
                "Read the discovery document",
                OidcSettings.issuerProblem(issuer)
                        .map(problem -> "sign-in.oidc.issuer " + problem)
                        .orElse("check sign-in.oidc.issuer, the firewall, http-proxy and sign-in.oidc.ca"));
        JSONObject document = provider.fetchDocument();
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
        return provider;
    }

    /** Redeems a code that does not exist. Most providers authenticate the client before they look at the code. */
    private void checkClient(Provider provider) throws IOException, InterruptedException, ParseException {
        steps.begin("Authenticate the client", "check sign-in.oidc.client-id and sign-in.oidc.client-secret");
        Provider.required(provider.document(), "authorization_endpoint");
        Provider.Answer answer = provider.token(
                settings, new AuthorizationCodeGrant(new AuthorizationCode(), redirect, new CodeVerifier()));
        ErrorObject error = answer.error();
        if (answer.status() == 401 || CLIENT_ERRORS.stream().anyMatch(answer::is)) {
            steps.fail("the provider rejected the client: "
                    + OidcClient.describe(error.getCode(), error.getDescription()));
        } else if (error.getCode() != null) {
            steps.pass("not rejected; some providers check the secret only at a sign-in");
        } else {
            steps.fail(answer.uri() + " returned HTTP status " + answer.status());
        }
    }
}
