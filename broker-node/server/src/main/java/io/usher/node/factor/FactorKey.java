package io.usher.node.factor;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorKind;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** A site key that seals the secrets of TOTP with AES-GCM. Immutable. */
public final class FactorKey {

    static final int BYTES = 32;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecretKeySpec key;

    public FactorKey(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a key must have " + BYTES + " bytes, found " + bytes.length);
        }
        key = new SecretKeySpec(bytes, "AES");
    }

    static FactorKey create() {
        return new FactorKey(random(BYTES));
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
        byte[] nonce = random(NONCE_BYTES);
        byte[] sealed = Bytes.concat(nonce, crypt(Cipher.ENCRYPT_MODE, nonce, secret));
        return new Credential(FactorKind.TOTP, id(), Base64.getUrlEncoder().encodeToString(sealed), "");
    }

    public byte[] open(Credential credential) {
        byte[] sealed = Base64.getUrlDecoder().decode(credential.key());
        return crypt(
                Cipher.DECRYPT_MODE,
                Arrays.copyOf(sealed, NONCE_BYTES),
                Arrays.copyOfRange(sealed, NONCE_BYTES, sealed.length));
    }

    private byte[] crypt(int mode, byte[] nonce, byte[] content) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
            return cipher.doFinal(content);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a secret in the log does not fit its key " + id(), e);
        }
    }
}
