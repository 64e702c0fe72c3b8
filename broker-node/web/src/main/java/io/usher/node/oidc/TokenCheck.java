package io.usher.node.oidc;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.usher.core.model.security.GroupName;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks tokens with the keys that an issuer had at one moment. Thread-safe; does not block. */
final class TokenCheck {

    /** Cache of valid tokens, large enough for the users of a large site; by hash, so that no token is kept. */
    private static final int REMEMBERED = 10_000;

    /** As many groups as the rules of resources read; more do not fit into the headers of a call. */
    private static final int MAX_GROUPS = 1_024;

    private static final int MAX_NAME = 200;
    private static final int MAX_FACTOR_CLAIMS = 32;

    /** How long a token is accepted after its expiry, since clocks differ. */
    private static final int CLOCK_SKEW_SECONDS = DefaultJWTClaimsVerifier.DEFAULT_MAX_CLOCK_SKEW_SECONDS;

    /** Only asymmetric signatures: with a shared secret, every service that checks tokens could also issue them. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    /** RFC 9068 allows both forms of a media type, and RFC 7515 leaves out the first part where it can. */
    private static final List<JOSEObjectType> TYPES = List.of(
            JOSEObjectType.JWT,
            new JOSEObjectType("application/jwt"),
            new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"));

    private final OidcSettings settings;
    private final JWKSet keys;
    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    private final Cache<HashCode, TokenHolder> known =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED).build();

    TokenCheck(OidcSettings settings, JWKSet keys) {
        this(settings, keys, Set.of("exp", settings.userClaim()));
    }

    /** An ID token need not name the user: the UserInfo endpoint may do that. */
    static TokenCheck ofIdTokens(OidcSettings settings, JWKSet keys) {
        return new TokenCheck(settings, keys, Set.of("exp", "iat", "sub"));
    }

    private TokenCheck(OidcSettings settings, JWKSet keys, Set<String> requiredClaims) {
        this.settings = settings;
        this.keys = keys;
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(keys)));
        processor.setJWSTypeVerifier((type, context) -> requireKnown(type));
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(
                settings.audience(),
                new JWTClaimsSet.Builder().issuer(settings.issuer().toString()).build(),
                requiredClaims));
    }

    private static void requireKnown(@Nullable JOSEObjectType type) throws BadJWTException {
        if (type != null && !TYPES.contains(type)) {
            throw new BadJWTException("its typ must be JWT or at+jwt");
        }
    }

    /** Whether the token names a key that the issuer did not have. */
    boolean lacksKeyOf(String token) throws TokenException {
        requireAlgorithm(token);
        String id = header(token).getKeyID();
        return id == null ? keys.isEmpty() : keys.getKeyByKeyId(id) == null;
    }

    private static JWSHeader header(String token) throws TokenException {
        try {
            return SignedJWT.parse(token).getHeader();
        } catch (ParseException e) {
            throw new TokenException("the token is not a signed JWT; it must be signed and not encrypted", false);
        }
    }

    /**
     * A token that none of the keys signed may be signed by a newer key: an issuer that was set up again may use the
     * same id for another key.
     */
    TokenHolder check(String token, Instant now) throws TokenException {
        HashCode hash = Hashing.sha256().hashString(token, StandardCharsets.UTF_8);
        TokenHolder found = known.getIfPresent(hash);
        if (found != null && now.isBefore(found.expires())) {
            return found;
        }
        TokenHolder holder = holder(verified(token));
        known.put(hash, holder);
        return holder;
    }

    /** Refuses a token that no key could verify, and names what the issuer has to change. */
    static void requireAlgorithm(String token) throws TokenException {
        JWSAlgorithm algorithm = header(token).getAlgorithm();
        if (!ALGORITHMS.contains(algorithm)) {
            boolean isKnown = JWSAlgorithm.Family.HMAC_SHA.contains(algorithm)
                    || JWSAlgorithm.Family.SIGNATURE.contains(algorithm);
            throw new TokenException(
                    "the token is signed with " + (isKnown ? algorithm : "an unknown algorithm")
                            + "; have the issuer sign with an RSA or ECDSA key, such as with RS256",
                    false);
        }
    }

    JWTClaimsSet verified(String token) throws TokenException {
        requireAlgorithm(token);
        try {
            return processor.process(token, null);
        } catch (BadJWTException e) {
            // The library's messages about claims name what was expected, and never quote the token.
            throw new TokenException("invalid token: " + e.getMessage(), false);
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw new TokenException("the token is not signed by a key of " + settings.issuer(), true);
        }
    }

    TokenHolder holder(JWTClaimsSet claims) throws TokenException {
        try {
            String user = claims.getStringClaim(settings.userClaim());
            if (user == null || !isPlain(user)) {
                throw new TokenException("the token has no user name in its claim " + settings.userClaim(), false);
            }
            requireVerifiedName(claims);
            List<String> claimedGroups = GroupsClaim.of(claims, settings.groupsClaim());
            if (claimedGroups.size() > MAX_GROUPS) {
                // Dropping some groups would refuse access that the user has.
                throw new TokenException(
                        "the token must name at most " + MAX_GROUPS + " groups in its claim " + settings.groupsClaim()
                                + ", found " + claimedGroups.size() + "; configure the issuer to omit unneeded groups",
                        false);
            }
            // No rule can name one of the others.
            List<String> groups = claimedGroups.stream()
                    .filter(group -> isPlain(group, GroupName.MAX_LENGTH))
                    .toList();
            Instant said = claims.getExpirationTime().toInstant();
            return new TokenHolder(
                    user,
                    subject(claims),
                    groups,
                    GroupsClaim.find(claims, settings.groupsClaim()) == null,
                    said.plusSeconds(CLOCK_SKEW_SECONDS),
                    factorClaims(claims));
        } catch (ParseException e) {
            throw new TokenException("expected a string in the token's claim " + settings.userClaim(), false);
        }
    }

    /**
     * Users can often enter any email address or phone number. Issuers that manage the addresses, such as Entra ID and
     * AD FS, send no claim about verification; Amazon Cognito sends it as a string.
     */
    private void requireVerifiedName(JWTClaimsSet claims) throws TokenException {
        String flag = settings.userClaim() + "_verified";
        Object verified = claims.getClaim(flag);
        if (verified != null && !"true".equalsIgnoreCase(verified.toString())) {
            throw new TokenException(
                    "the token's claim " + flag + " is not true; have the user verify the " + settings.userClaim()
                            + " at the issuer",
                    false);
        }
    }

    /** A claim of another type than the standard's shows nothing, but does not make the token invalid. */
    private static List<String> factorClaims(JWTClaimsSet claims) {
        Stream<?> methods = claims.getClaim("amr") instanceof List<?> listed ? listed.stream() : Stream.empty();
        return Stream.concat(
                        Stream.ofNullable(claims.getClaim("acr"))
                                .filter(String.class::isInstance)
                                .map(level -> "acr=" + level),
                        methods.filter(String.class::isInstance).map(method -> "amr=" + method))
                .filter(TokenCheck::isPlain)
                .limit(MAX_FACTOR_CLAIMS)
                .toList();
    }

    /** An issuer contains no {@code #}, so that no user can choose a subject that looks like one of another issuer. */
    private static Optional<String> subject(JWTClaimsSet claims) {
        return Optional.ofNullable(claims.getSubject())
                .filter(TokenCheck::isPlain)
                .map(subject -> claims.getIssuer() + "#" + subject);
    }

    /** A name with a line break could forge log lines. */
    private static boolean isPlain(String text) {
        return isPlain(text, MAX_NAME);
    }

    private static boolean isPlain(String text, int longest) {
        return !text.isBlank() && text.length() <= longest && text.chars().noneMatch(Character::isISOControl);
    }
}
