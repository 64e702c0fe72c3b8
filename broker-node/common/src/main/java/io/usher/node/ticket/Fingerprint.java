package io.usher.node.ticket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The first eight bytes of the SHA-256 of a name, as a number. Tickets carry fingerprints because names have no useful
 * length limit and a routing token does.
 *
 * @param value the eight bytes, first byte highest
 */
public record Fingerprint(long value) {
    /** Length of a fingerprint in a ticket, in bytes. */
    public static final int BYTES = Long.BYTES;

    /** A digest is for one thread at a time, and a new one is larger than a ticket. */
    private static final ThreadLocal<MessageDigest> DIGESTS = ThreadLocal.withInitial(Fingerprint::digest);

    /** Returns the fingerprint of a name, taken as UTF-8. */
    public static Fingerprint of(String name) {
        return new Fingerprint(
                ByteBuffer.wrap(sha256(name.getBytes(StandardCharsets.UTF_8))).getLong());
    }

    static byte[] sha256(byte[] input) {
        return DIGESTS.get().digest(input);
    }

    private static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must have SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(value);
    }
}
