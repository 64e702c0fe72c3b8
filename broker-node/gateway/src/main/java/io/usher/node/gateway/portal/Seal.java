package io.usher.node.gateway.portal;

import com.google.common.hash.Hashing;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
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

/**
 * Encrypts data that a browser keeps for the portal but must not read or change. The key derives from the token of a
 * sign-in, which only the browser keeps, and its salt, which only the site keeps: every gateway has the key during a
 * request, and none after the sign-in has ended. Thread-safe.
 */
final class Seal {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** What a sealed value is for; it cannot be opened for another purpose. */
    enum Purpose {
        SECRETS,
        WINDOWS_PASSWORD,
        HOST_PASSWORD,
        CREDENTIAL,
        LAUNCH,
        QUEUE_ENTRY,
        RDP_FILE,
        SHADOW
    }

    private final SecretKeySpec key;

    Seal(String token, byte[] salt) {
        byte[] secret = token.getBytes(StandardCharsets.UTF_8);
        this.key = new SecretKeySpec(Hashing.hmacSha256(secret).hashBytes(salt).asBytes(), "AES");
    }

    static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** Returns the content in base64url. */
    String close(Purpose purpose, JsonObject content) {
        byte[] nonce = randomBytes(NONCE_BYTES);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, purpose, nonce)
                    .doFinal(content.toBuffer().getBytes());
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(ByteBuffer.allocate(NONCE_BYTES + sealed.length)
                            .put(nonce)
                            .put(sealed)
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** Returns the content; empty if the text was not sealed for this sign-in and purpose. */
    Optional<JsonObject> open(Purpose purpose, String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            if (bytes.length < NONCE_BYTES + TAG_BYTES) {
                return Optional.empty();
            }
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, purpose, Arrays.copyOf(bytes, NONCE_BYTES));
            return Optional.of(
                    new JsonObject(Buffer.buffer(cipher.doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES))));
        } catch (IllegalArgumentException | AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private Cipher cipher(int mode, Purpose purpose, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(purpose.name().getBytes(StandardCharsets.US_ASCII));
        return cipher;
    }
}
