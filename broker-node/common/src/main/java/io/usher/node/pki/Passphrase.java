package io.usher.node.pki;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts with AES-256-GCM under a key from PBKDF2-HMAC-SHA256. The result starts with a version byte, the number of
 * iterations, the salt and the nonce.
 */
public final class Passphrase {

    /** What OWASP recommends for this function. */
    public static final int ITERATIONS = 600_000;

    /** So that a damaged file cannot keep a command busy for hours. */
    private static final int MAX_ITERATIONS = 10_000_000;

    private static final byte VERSION = 1;
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int SALT_START = 1 + Integer.BYTES;
    private static final int NONCE_START = SALT_START + SALT_BYTES;
    private static final int HEADER_BYTES = NONCE_START + NONCE_BYTES;
    private static final int KEY_BITS = 256;
    private static final int TAG_BITS = 128;

    private final String text;

    /** Decrypting what was just encrypted, in order to verify it, need not derive the same key again. */
    private byte[] lastHeader = new byte[0];

    private byte[] lastKey = new byte[0];

    /** Ignores what differs between a file and a keyboard: spaces at the ends, and how accents are encoded. */
    public Passphrase(String text) {
        this.text = Normalizer.normalize(text.strip(), Normalizer.Form.NFKC);
    }

    public int length() {
        return text.codePointCount(0, text.length());
    }

    /** Encrypts the content. The context is not included, but {@link #decrypt} needs the same one. */
    public byte[] encrypt(byte[] content, byte[] context, int iterations) {
        byte[] random = new byte[SALT_BYTES + NONCE_BYTES];
        new SecureRandom().nextBytes(random);
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .put(VERSION)
                .putInt(iterations)
                .put(random)
                .array();
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, header, context).doFinal(content);
            return ByteBuffer.allocate(HEADER_BYTES + encrypted.length)
                    .put(header)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    /**
     * Returns the content; empty if the passphrase or the context is another one, or the bytes were changed.
     *
     * @throws IOException when the bytes have another format
     */
    public Optional<byte[]> decrypt(byte[] encrypted, byte[] context) throws IOException {
        boolean isKnown = encrypted.length >= HEADER_BYTES + TAG_BITS / Byte.SIZE && encrypted[0] == VERSION;
        if (!isKnown || iterations(encrypted) < 1 || iterations(encrypted) > MAX_ITERATIONS) {
            throw new IOException("it is encrypted in a way that this version of Usher does not know");
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(encrypted, HEADER_BYTES), context)
                    .doFinal(encrypted, HEADER_BYTES, encrypted.length - HEADER_BYTES));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    private static int iterations(byte[] header) {
        return ByteBuffer.wrap(header).getInt(1);
    }

    private synchronized byte[] key(byte[] header) throws GeneralSecurityException {
        if (!Arrays.equals(header, lastHeader)) {
            byte[] salt = Arrays.copyOfRange(header, SALT_START, NONCE_START);
            lastKey = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(text.toCharArray(), salt, iterations(header), KEY_BITS))
                    .getEncoded();
            lastHeader = header;
        }
        return lastKey;
    }

    private Cipher cipher(int mode, byte[] header, byte[] context) throws GeneralSecurityException {
        byte[] key = key(header);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, header, NONCE_START, NONCE_BYTES));
        cipher.updateAAD(header);
        cipher.updateAAD(context);
        return cipher;
    }

    private static IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("this Java platform lacks PBKDF2 or AES-GCM", cause);
    }
}
