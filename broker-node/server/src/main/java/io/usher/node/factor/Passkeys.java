package io.usher.node.factor;

import com.google.common.hash.Hashing;
import com.yubico.webauthn.AssertionRequest;
import com.yubico.webauthn.AssertionResult;
import com.yubico.webauthn.CredentialRepository;
import com.yubico.webauthn.FinishAssertionOptions;
import com.yubico.webauthn.FinishRegistrationOptions;
import com.yubico.webauthn.RegisteredCredential;
import com.yubico.webauthn.RegistrationResult;
import com.yubico.webauthn.RelyingParty;
import com.yubico.webauthn.data.AuthenticatorSelectionCriteria;
import com.yubico.webauthn.data.ByteArray;
import com.yubico.webauthn.data.PublicKeyCredential;
import com.yubico.webauthn.data.PublicKeyCredentialCreationOptions;
import com.yubico.webauthn.data.PublicKeyCredentialDescriptor;
import com.yubico.webauthn.data.PublicKeyCredentialParameters;
import com.yubico.webauthn.data.PublicKeyCredentialRequestOptions;
import com.yubico.webauthn.data.RelyingPartyIdentity;
import com.yubico.webauthn.data.UserIdentity;
import com.yubico.webauthn.data.UserVerificationRequirement;
import com.yubico.webauthn.exception.AssertionFailedException;
import com.yubico.webauthn.exception.RegistrationFailedException;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.factor.UserFactors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The WebAuthn ceremonies of one user at one address of the portal. A passkey belongs to the DNS name at which it was
 * enrolled, so a page under another name cannot use it. Immutable.
 */
public final class Passkeys {

    /** The longest answer of a browser, in characters. */
    public static final int MAX_ANSWER = 16_384;

    private static final Logger LOG = LoggerFactory.getLogger(Passkeys.class);
    /** Browsers offer passkeys only in a secure context, and not at an IP address. */
    private static final Pattern ORIGIN = Pattern.compile(
            "(?:https://((?:[a-z0-9-]{1,63}\\.){0,16}[a-z][a-z0-9-]{0,62})|http://(localhost))(?::\\d{1,5})?");

    private final String origin;
    private final RelyingPartyIdentity site;
    private final UserIdentity user;
    private final List<Credential> enrolled;

    private Passkeys(String origin, String domain, UserFactors own) {
        this.origin = origin;
        site = RelyingPartyIdentity.builder().id(domain).name(domain).build();
        String name = own.user().value();
        user = UserIdentity.builder()
                .name(name)
                .displayName(name)
                .id(new ByteArray(Hashing.sha256()
                        .hashString(name, StandardCharsets.UTF_8)
                        .asBytes()))
                .build();
        enrolled = own.of(FactorKind.PASSKEY).stream()
                .map(Factor::credential)
                .filter(credential -> credential.domain().equals(domain))
                .toList();
    }

    /** Returns the user's passkeys at an origin; empty where there can be none. */
    public static Optional<Passkeys> at(String origin, UserFactors own) {
        Matcher parts = ORIGIN.matcher(origin);
        return parts.matches()
                ? Optional.of(new Passkeys(origin, Objects.requireNonNullElse(parts.group(1), "localhost"), own))
                : Optional.empty();
    }

    public static String newChallenge() {
        byte[] challenge = new byte[32];
        new SecureRandom().nextBytes(challenge);
        return new ByteArray(challenge).getBase64Url();
    }

    public boolean areEnrolled() {
        return !enrolled.isEmpty();
    }

    /** Returns the argument of {@code navigator.credentials.create} as JSON. */
    public String creationOptions(String challenge) {
        try {
            return creation(challenge).toCredentialsCreateJson();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the argument of {@code navigator.credentials.get} as JSON. */
    public String requestOptions(String challenge) {
        try {
            return request(challenge).toCredentialsGetJson();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the passkey that the browser has made for the challenge; empty for any other answer. */
    public Optional<NewFactor> created(String challenge, String answer) {
        try {
            var created = PublicKeyCredential.parseRegistrationResponseJson(answer);
            // Nobody asked for an attestation, and this retired format would need an HTTP library that is left out.
            if (created.getResponse().getAttestation().getFormat().equals("android-safetynet")) {
                return Optional.empty();
            }
            RegistrationResult result = party().finishRegistration(FinishRegistrationOptions.builder()
                    .request(creation(challenge))
                    .response(created)
                    .build());
            Credential credential = new Credential(
                    FactorKind.PASSKEY,
                    result.getKeyId().getId().getBase64Url(),
                    result.getPublicKeyCose().getBase64Url(),
                    site.getId());
            return Optional.of(new NewFactor(credential, result.getSignatureCount(), challenge));
        } catch (IOException | RegistrationFailedException | RuntimeException e) {
            // The library reports malformed keys and CBOR with unchecked exceptions of many kinds.
            LOG.debug("refused a new passkey", e);
            return Optional.empty();
        }
    }

    /** Checks the signature. The log decides whether challenge and counter are fresh. */
    public FactorAttempt signed(String challenge, String answer) {
        try {
            AssertionResult result = party().finishAssertion(FinishAssertionOptions.builder()
                    .request(request(challenge))
                    .response(PublicKeyCredential.parseAssertionResponseJson(answer))
                    .build());
            return new FactorAttempt(
                    FactorKind.PASSKEY,
                    result.getCredential().getCredentialId().getBase64Url(),
                    result.getSignatureCount(),
                    challenge);
        } catch (IOException | AssertionFailedException | RuntimeException e) {
            LOG.debug("refused a passkey", e);
            return FactorAttempt.wrong(FactorKind.PASSKEY);
        }
    }

    /** The password was the first factor, so the authenticator need not ask for a PIN. */
    private PublicKeyCredentialCreationOptions creation(String challenge) {
        return PublicKeyCredentialCreationOptions.builder()
                .rp(site)
                .user(user)
                .challenge(bytes(challenge))
                .pubKeyCredParams(List.of(
                        PublicKeyCredentialParameters.ES256,
                        PublicKeyCredentialParameters.EdDSA,
                        PublicKeyCredentialParameters.RS256))
                .excludeCredentials(Set.copyOf(descriptors()))
                .authenticatorSelection(AuthenticatorSelectionCriteria.builder()
                        .userVerification(UserVerificationRequirement.DISCOURAGED)
                        .build())
                .build();
    }

    private AssertionRequest request(String challenge) {
        return AssertionRequest.builder()
                .publicKeyCredentialRequestOptions(PublicKeyCredentialRequestOptions.builder()
                        .challenge(bytes(challenge))
                        .rpId(site.getId())
                        .allowCredentials(descriptors())
                        .userVerification(UserVerificationRequirement.DISCOURAGED)
                        .build())
                .username(user.getName())
                .build();
    }

    private List<PublicKeyCredentialDescriptor> descriptors() {
        return enrolled.stream()
                .map(credential -> PublicKeyCredentialDescriptor.builder()
                        .id(bytes(credential.keyId()))
                        .build())
                .toList();
    }

    private RelyingParty party() {
        return RelyingParty.builder()
                .identity(site)
                .credentialRepository(new Enrolled())
                .origins(Set.of(origin))
                .build();
    }

    private static ByteArray bytes(String base64Url) {
        return new ByteArray(Base64.getUrlDecoder().decode(base64Url));
    }

    /** The user is known from the first factor, so the library sees nobody else's passkeys. */
    private final class Enrolled implements CredentialRepository {

        @Override
        public Set<PublicKeyCredentialDescriptor> getCredentialIdsForUsername(String name) {
            return Set.copyOf(descriptors());
        }

        @Override
        public Optional<ByteArray> getUserHandleForUsername(String name) {
            return Optional.of(user.getId());
        }

        @Override
        public Optional<String> getUsernameForUserHandle(ByteArray handle) {
            return Optional.of(user.getName()).filter(name -> handle.equals(user.getId()));
        }

        @Override
        public Optional<RegisteredCredential> lookup(ByteArray id, ByteArray handle) {
            return lookupAll(id).stream().findFirst();
        }

        @Override
        public Set<RegisteredCredential> lookupAll(ByteArray id) {
            return enrolled.stream()
                    .filter(credential -> credential.keyId().equals(id.getBase64Url()))
                    .map(credential -> RegisteredCredential.builder()
                            .credentialId(id)
                            .userHandle(user.getId())
                            .publicKeyCose(bytes(credential.key()))
                            .build())
                    .collect(Collectors.toSet());
        }
    }
}
