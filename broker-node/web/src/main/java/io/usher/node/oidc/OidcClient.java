package io.usher.node.oidc;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import io.usher.node.condition.Problem;
import io.usher.node.tls.TrustSource;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs people in at an OpenID Connect provider, by authorization code with PKCE. It keeps nothing of a sign-in, so any
 * gateway can finish what another began. Blocks; thread-safe.
 */
public final class OidcClient {
    private static final Logger LOG = LoggerFactory.getLogger(OidcClient.class);
    private static final int MAX_QUOTED = 300;
    private static final String OFFLINE_ACCESS = "offline_access";

    private final OidcClientSettings settings;
    private final ProxySelector proxy;
    private final Provider provider;
    private final UserClaims userClaims;
    private volatile boolean isClientRejected;
    private volatile boolean lacksRefreshTokens;

    /**
     * A sign-in that has begun.
     *
     * @param location where the browser goes
     * @param pending secret that {@link #finish} needs, for a short-lived HttpOnly cookie; letters, digits and "-_.".
     *     It begins with the parameter {@code state} with which the browser comes back
     */
    public record Start(URI location, String pending) {
        @Override
        public String toString() {
            return "a sign-in at " + location.getHost();
        }
    }

    /**
     * A person who has signed in.
     *
     * @param name the user claim as it is, with its domain if it has one
     * @param windowsAccount empty if it is the name
     * @param subject the claim {@code sub}, which is unique within {@link #provider}
     * @param groupsUnknown whether the provider sent no claim about groups
     * @param idToken for {@link #signOut}
     * @param refreshToken for {@link #refresh}; empty if the provider issued none
     * @param authenticationAge how long ago the person gave the provider their credentials; empty if unknown
     */
    public record SignedIn(
            String name,
            String windowsAccount,
            String subject,
            List<String> groups,
            boolean groupsUnknown,
            String idToken,
            String refreshToken,
            List<String> factorClaims,
            Optional<Duration> authenticationAge) {
        public SignedIn {
            groups = List.copyOf(groups);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** A step that asks the provider. */
    private interface Step<T> {
        T run() throws IOException, InterruptedException, ParseException, TokenException;
    }

    /**
     * Asks the provider nothing yet, so a gateway starts while it is down.
     *
     * @throws IOException when a file of the settings cannot be used
     */
    public OidcClient(OidcClientSettings settings, ProxySelector proxy) throws IOException {
        this.settings = settings;
        this.proxy = proxy;
        this.provider = new Provider(settings.tokens(), Provider.TIME, proxy);
        this.userClaims = new UserClaims(settings, provider);
        if (settings.secret().isPresent()) {
            settings.secret().get().read();
        }
    }

    public OidcClientSettings settings() {
        return settings;
    }

    /** Returns a client of the same provider that trusts other CAs; with none, those of the JDK. */
    public OidcClient trusting(Optional<TrustSource> authorities) throws IOException {
        return new OidcClient(settings.trusting(authorities), proxy);
    }

    /** Identifies the provider and this client. Entra ID and AD FS give each client other subjects. */
    public String provider() {
        return settings.tokens().issuer() + " " + settings.clientId();
    }

    /** Fetches what every sign-in needs. Returns what is wrong, also if the provider has last rejected this client. */
    public Optional<String> problem() {
        try {
            var _ = asking(provider::fetchKeys);
        } catch (TokenException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return isClientRejected
                ? Optional.of(
                        "the provider rejects the client " + settings.clientId() + ", whose secret may have expired")
                : Optional.empty();
    }

    /** Returns what leaves the site less protected, each with its remedy. */
    public List<Problem> weaknesses() {
        return lacksRefreshTokens
                ? List.of(new Problem(
                        "the identity provider issues no refresh token, so a disabled account stays signed in",
                        "allow refresh tokens for the portal's client there"))
                : List.of();
    }

    /**
     * Begins a sign-in.
     *
     * @param redirect where the provider sends the browser back to
     * @param mustAuthenticate whether the provider has to ask for credentials even if it has a session
     * @throws TokenException a temporary one, when the provider cannot be asked
     */
    public Start begin(URI redirect, boolean mustAuthenticate) throws TokenException {
        Pending pending = new Pending(new State(), new Nonce(), new CodeVerifier(), mustAuthenticate);
        Scope scope = Scope.parse("openid " + String.join(" ", settings.scopes()));
        // Without it most providers issue no refresh token, and a disabled account would stay signed in.
        if (asking(provider::document).get("scopes_supported") instanceof List<?> supported
                && supported.contains(OFFLINE_ACCESS)) {
            scope.add(OFFLINE_ACCESS);
        }
        var request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, new ClientID(settings.clientId()), redirect)
                .endpointURI(asking(() -> Provider.required(provider.document(), "authorization_endpoint")))
                .state(pending.state())
                .nonce(pending.nonce())
                .codeChallenge(pending.verifier(), CodeChallengeMethod.S256);
        settings.extraParameters().forEach(request::customParameter);
        if (mustAuthenticate) {
            // Only max_age obliges the provider to report auth_time.
            request.prompt(new Prompt(Prompt.Type.LOGIN)).maxAge(0);
        }
        return new Start(request.build().toURI(), pending.text());
    }

    /**
     * Finishes a sign-in.
     *
     * @param redirect as given to {@link #begin}
     * @param query the decoded parameters with which the browser came back
     * @throws TokenException when the person is not signed in; temporary if the provider cannot be asked
     */
    public SignedIn finish(URI redirect, String pending, Map<String, String> query) throws TokenException {
        Pending begun = Pending.parse(pending);
        AuthorizationCode code = code(begun, query);
        return asking(() -> {
            // Not an OIDCTokenResponse, which requires the access token that Azure AD B2C omits.
            JSONObject tokens = redeem(new AuthorizationCodeGrant(code, redirect, begun.verifier()));
            if (!(tokens.get("id_token") instanceof String idToken)) {
                throw refused("the provider sent no ID token; allow the scope openid for this client");
            }
            // A provider that signs with a shared secret may publish no keys, which would hide the cause.
            TokenCheck.requireAlgorithm(idToken);
            // Keys that are fetched for each sign-in are never out of date.
            TokenCheck check = TokenCheck.ofIdTokens(settings.tokens(), provider.keys(provider.document()));
            JWTClaimsSet claims = check.verified(idToken);
            requireOwn(claims, begun);
            JWTClaimsSet all = userClaims.completed(claims, tokens);
            TokenHolder holder = check.holder(all);
            if (!settings.allows(holder.user())) {
                throw refused("the user's domain is not in sign-in.oidc.domains; add it there if it is yours");
            }
            if (!settings.allowsHostedDomain(holder.user(), claims.getClaim("hd"))) {
                throw refused("the account does not belong to an organization in sign-in.oidc.hosted-domains,"
                        + " which for Google defaults to sign-in.oidc.domains");
            }
            lacksRefreshTokens = refreshToken(tokens).isEmpty();
            return new SignedIn(
                    holder.user(),
                    userClaims.windowsAccount(all),
                    claims.getSubject(),
                    holder.groups().stream().distinct().toList(),
                    holder.groupsUnknown(),
                    idToken,
                    refreshToken(tokens).orElse(""),
                    holder.factorClaims(),
                    authenticationAge(claims, begun));
        });
    }

    /**
     * The browser can remove the request for credentials from the address, so only the token proves them. A provider
     * that never reports the time is taken at its word, or its users could not return to a locked desktop.
     */
    private Optional<Duration> authenticationAge(JWTClaimsSet claims, Pending begun)
            throws IOException, InterruptedException, ParseException {
        if (claims.getClaim("auth_time") instanceof Number seconds && claims.getIssueTime() != null) {
            long issued = claims.getIssueTime().toInstant().getEpochSecond();
            return Optional.of(Duration.ofSeconds(issued - Math.clamp(seconds.longValue(), 0, issued)));
        }
        boolean reportsTime = provider.document().get("claims_supported") instanceof List<?> supported
                && supported.contains("auth_time");
        return begun.mustAuthenticate() && !reportsTime ? Optional.of(Duration.ZERO) : Optional.empty();
    }

    /**
     * Asks whether a person is still signed in at the provider. This may use the refresh token up.
     *
     * @return empty if the provider no longer accepts the token
     * @throws TokenException when the provider has not said either
     */
    public Optional<Refreshed> refresh(String refreshToken) throws TokenException {
        return asking(() -> {
            TokenCheck check = TokenCheck.ofIdTokens(settings.tokens(), provider.keys(provider.document()));
            Provider.Answer answer = token(new RefreshTokenGrant(new RefreshToken(refreshToken)));
            // Auth0 answers 403, and AD FS 401.
            if (answer.status() / 100 == 4 && answer.is(OAuth2Error.INVALID_GRANT)) {
                return Optional.empty();
            }
            JSONObject tokens = answer.json();
            String next = refreshToken(tokens).orElse(refreshToken);
            // A provider need not send another ID token.
            if (!(tokens.get("id_token") instanceof String idToken)) {
                return Optional.of(new Refreshed(Optional.empty(), List.of(), true, next));
            }
            TokenHolder holder = check.holder(userClaims.completed(check.verified(idToken), tokens));
            return Optional.of(
                    new Refreshed(Optional.of(holder.user()), holder.groups(), holder.groupsUnknown(), next));
        });
    }

    private static Optional<String> refreshToken(JSONObject tokens) throws ParseException {
        return Optional.ofNullable(JSONObjectUtils.getString(tokens, "refresh_token", null))
                .filter(token -> !token.isBlank());
    }

    private AuthorizationCode code(Pending begun, Map<String, String> query) throws TokenException {
        if (!isSame(begun.state().getValue(), query.getOrDefault("state", ""))) {
            throw refused("the state parameter does not match the sign-in that this browser started");
        }
        String issuer = settings.tokens().issuer().toString();
        if (!query.getOrDefault("iss", issuer).equals(issuer)) {
            throw refused("the response does not come from the issuer " + issuer);
        }
        String code = query.getOrDefault("code", "");
        if (code.isBlank() || query.containsKey("error")) {
            throw refused("the provider refused the sign-in: "
                    + describe(query.get("error"), query.get("error_description")));
        }
        return new AuthorizationCode(code);
    }

    private JSONObject redeem(AuthorizationGrant grant)
            throws IOException, InterruptedException, ParseException, TokenException {
        Provider.Answer answer = token(grant);
        if (answer.status() == 400 || answer.status() == 401 || answer.is(OAuth2Error.INVALID_GRANT)) {
            throw refused("the provider rejected the code or this client: "
                    + describe(answer.error().getCode(), answer.error().getDescription()));
        }
        return answer.json();
    }

    private Provider.Answer token(AuthorizationGrant grant) throws IOException, InterruptedException, ParseException {
        Provider.Answer answer = provider.token(settings, grant);
        isClientRejected = answer.is(OAuth2Error.INVALID_CLIENT);
        return answer;
    }

    /**
     * Section 3.1.3.7 of OpenID Connect Core, beyond the checks of every token. IDTokenValidator lets a wrong azp pass.
     */
    private void requireOwn(JWTClaimsSet claims, Pending begun) throws TokenException {
        if (!(claims.getClaim("nonce") instanceof String nonce)
                || !isSame(begun.nonce().getValue(), nonce)) {
            throw refused("the ID token belongs to another sign-in");
        }
        Object party = claims.getClaim("azp");
        if ((party != null || claims.getAudience().size() > 1)
                && !settings.clientId().equals(party)) {
            throw refused("the ID token was issued to a client other than " + settings.clientId());
        }
    }

    /**
     * Returns where a browser goes to sign out at the provider; empty if that has no such page or cannot be asked, or
     * if the user signed in before the provider or client was replaced.
     *
     * @param back where the provider sends the browser afterwards
     */
    public Optional<URI> signOut(Optional<String> idToken, URI back) {
        Optional<JWT> hint = idToken.flatMap(this::own);
        if (idToken.isPresent() && hint.isEmpty()) {
            return Optional.empty();
        }
        ClientID client = new ClientID(settings.clientId());
        try {
            return asking(() -> Provider.endpoint(provider.document(), "end_session_endpoint"))
                    .map(page -> new LogoutRequest(page, hint.orElse(null), null, client, back, null, null).toURI());
        } catch (TokenException e) {
            LOG.warn("could not sign the user out at the provider: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** The token was verified at the sign-in, and may have expired since. */
    private Optional<JWT> own(String idToken) {
        try {
            JWT token = SignedJWT.parse(idToken);
            JWTClaimsSet claims = token.getJWTClaimsSet();
            boolean isOwn = settings.tokens().issuer().toString().equals(claims.getIssuer())
                    && claims.getAudience().contains(settings.clientId());
            return isOwn ? Optional.of(token) : Optional.empty();
        } catch (java.text.ParseException e) {
            return Optional.empty();
        }
    }

    private <T> T asking(Step<T> step) throws TokenException {
        String failed = "cannot use the provider " + settings.tokens().issuer() + ": ";
        try {
            return step.run();
        } catch (IOException e) {
            throw new TokenException(failed + e.getMessage(), true);
        } catch (ParseException e) {
            // The message of the cause could quote a token.
            throw new TokenException(failed + "its response is not valid OpenID Connect JSON", true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TokenException(failed + "the gateway is stopping", true);
        }
    }

    /** The text comes from outside and goes to the log. */
    static String describe(@Nullable String error, @Nullable String description) {
        String text = Stream.of(error, description)
                .filter(Objects::nonNull)
                .map(part -> part.replaceAll("[^ -~]", " "))
                .collect(Collectors.joining(": "));
        return text.isEmpty() ? "no reason given" : text.substring(0, Math.min(text.length(), MAX_QUOTED));
    }

    private static TokenException refused(String reason) {
        return new TokenException(reason, false);
    }

    private static boolean isSame(String secret, String other) {
        return MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
