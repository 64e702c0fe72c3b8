package io.usher.node.factor;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorKind;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** A site key that seals the secrets of TOTP and of the site's configuration with AES-GCM. Immutable. */
public final class SiteKey {

    static final int BYTES = 32;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec key;

    public SiteKey(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a key must have " + BYTES + " bytes, found " + bytes.length);
        }
        key = new SecretKeySpec(bytes, "AES");
    }

    /** Returns a random key, which is not stored. */
    public static SiteKey create() {
        return new SiteKey(random(BYTES));
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /** Returns the name of the key in the log and on disk. */
    public String id() {
        return Hashing.sha256().hashBytes(bytes()).toString().substring(0, 16);
    }

    public byte[] bytes() {
        return key.getEncoded();
    }

    public Credential seal(byte[] secret) {
        return new Credential(FactorKind.TOTP, id(), seal(secret, new byte[0]), "");
    }

    /** Seals a secret so that it opens only with the same associated data. */
    public String seal(byte[] secret, byte[] associated) {
        byte[] nonce = random(NONCE_BYTES);
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, nonce, secret, associated).orElseThrow();
        return Base64.getUrlEncoder().encodeToString(Bytes.concat(nonce, sealed));
    }

    public byte[] open(Credential credential) {
        return open(credential.key(), new byte[0])
                .orElseThrow(() -> new IllegalStateException("a secret in the log does not fit its key " + id()));
    }

    /** Returns the secret; empty if it was sealed with another key or other associated data. */
    public Optional<byte[]> open(String text, byte[] associated) {
        byte[] sealed = Base64.getUrlDecoder().decode(text);
        return crypt(
                Cipher.DECRYPT_MODE,
                Arrays.copyOf(sealed, NONCE_BYTES),
                Arrays.copyOfRange(sealed, NONCE_BYTES, sealed.length),
                associated);
    }

    /** Returns a hash of a message with secrets, against which no guess can be checked without this key. */
    public long fingerprint(byte[] message) {
        byte[] derived = Hashing.hmacSha256(bytes())
                .hashString("fingerprint", StandardCharsets.UTF_8)
                .asBytes();
        return Hashing.hmacSha256(derived).hashBytes(message).asLong();
    }

    private Optional<byte[]> crypt(int mode, byte[] nonce, byte[] content, byte[] associated) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
            cipher.updateAAD(associated);
            return Optional.of(cipher.doFinal(content));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot use AES-GCM", e);
        }
    }
}
