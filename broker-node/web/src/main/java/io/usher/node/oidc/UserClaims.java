package io.usher.node.oidc;

import com.google.common.util.concurrent.RateLimiter;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.minidev.json.JSONObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes the claims of an ID token: many providers return name and groups only at their UserInfo endpoint. */
final class UserClaims {
    private static final Logger LOG = LoggerFactory.getLogger(UserClaims.class);
    private static final int MAX_LISTED = 50;
    private static final int MAX_ACCOUNT = 255;
    private static final String ACCOUNT_PART = "[^@/\"\\\\\\p{C}\\p{Zl}\\p{Zp}]+";
    private static final Pattern ACCOUNT = Pattern.compile(ACCOUNT_PART + "([@\\\\]" + ACCOUNT_PART + ")?");
    private static final String WITHOUT_USER_INFO =
            "; have the provider put name and groups into the ID token, and set sign-in.oidc.userinfo to false";

    private final OidcClientSettings settings;
    private final Provider provider;
    private final RateLimiter warnings = RateLimiter.create(1.0 / 60);

    UserClaims(OidcClientSettings settings, Provider provider) {
        this.settings = settings;
        this.provider = provider;
    }

    /** @param tokens the response of the token endpoint */
    JWTClaimsSet completed(JWTClaimsSet idToken, JSONObject tokens)
            throws IOException, InterruptedException, ParseException, TokenException {
        boolean isComplete = nameClaims().allMatch(name -> idToken.getClaim(name) != null) && hasGroups(idToken);
        Optional<URI> userInfo = isComplete || !settings.usesUserInfo()
                ? Optional.empty()
                : Provider.endpoint(provider.document(), "userinfo_endpoint");
        JWTClaimsSet claims = userInfo.isEmpty() ? idToken : merged(idToken, tokens, userInfo.get());
        // Most providers omit the claim for a user without groups, so this alone is no reason to refuse.
        if (!hasGroups(claims) && warnings.tryAcquire()) {
            LOG.warn(
                    "the provider sent no claim {}, so a user's groups are unknown, and every rule that denies a"
                            + " group refuses them; check sign-in.oidc.groups-claim and sign-in.oidc.scopes."
                            + " It sent: {}",
                    settings.tokens().groupsClaim(),
                    claims.getClaims().keySet().stream()
                            .filter(name -> name.matches("[!-~]{1,200}"))
                            .sorted()
                            .limit(MAX_LISTED)
                            .toList());
        }
        return claims;
    }

    /** Returns the Windows account; empty without that claim, since not every user needs to have one. */
    String windowsAccount(JWTClaimsSet claims) throws TokenException {
        if (settings.windowsClaim().isEmpty()) {
            return "";
        }
        String name = settings.windowsClaim().get();
        Object value = claims.getClaim(name);
        if (value == null || "".equals(value)) {
            LOG.info("the provider sent no claim {}, so Windows hosts get the name in the user claim", name);
            return "";
        }
        if (value instanceof String account
                && account.length() <= MAX_ACCOUNT
                && ACCOUNT.matcher(account).matches()) {
            return account;
        }
        throw new TokenException(
                "expected NAME, DOMAIN\\NAME or NAME@DOMAIN in the claim " + name
                        + "; check sign-in.oidc.windows-claim",
                false);
    }

    private Stream<String> nameClaims() {
        return Stream.concat(Stream.of(settings.tokens().userClaim()), settings.windowsClaim().stream());
    }

    private boolean hasGroups(JWTClaimsSet claims) {
        return GroupsClaim.find(claims, settings.tokens().groupsClaim()) != null;
    }

    private JWTClaimsSet merged(JWTClaimsSet idToken, JSONObject tokens, URI endpoint)
            throws IOException, InterruptedException, TokenException {
        if (!(tokens.get("access_token") instanceof String token) || !token.matches("[!-~]+")) {
            throw new TokenException("the provider sent no access token for its UserInfo endpoint", false);
        }
        Provider.Answer answer =
                provider.send(new UserInfoRequest(endpoint, new BearerAccessToken(token)).toHTTPRequest());
        if (answer.status() == 401 || answer.status() == 403) {
            throw new TokenException(
                    "the ID token lacks the claim " + nameClaims().collect(Collectors.joining(", ")) + " or "
                            + settings.tokens().groupsClaim() + ", and the UserInfo endpoint returned HTTP status "
                            + answer.status() + WITHOUT_USER_INFO,
                    false);
        }
        try {
            JSONObject all = answer.json();
            if (!idToken.getSubject().equals(all.get("sub"))) {
                throw new TokenException("the UserInfo subject does not match the ID token", false);
            }
            all.putAll(idToken.toJSONObject());
            return JWTClaimsSet.parse(all);
        } catch (ParseException | java.text.ParseException e) {
            throw new TokenException("the UserInfo endpoint returned no plain JSON" + WITHOUT_USER_INFO, false);
        }
    }
}
