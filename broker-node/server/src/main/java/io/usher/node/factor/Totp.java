package io.usher.node.factor;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.net.PercentEscaper;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Codes of RFC 6238 with the parameters that every authenticator app supports: SHA-1, six digits, 30 seconds. */
public final class Totp {

    private static final int SECRET_BYTES = 20;
    private static final int STEP_SECONDS = 30;

    private Totp() {}

    public static byte[] newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return secret;
    }

    /** Returns the secret as people type it. */
    public static String text(byte[] secret) {
        return BaseEncoding.base32().omitPadding().encode(secret);
    }

    /** Returns what authenticator apps read from a QR code. They list the account under the portal's name. */
    public static String uri(byte[] secret, String portalName, String user) {
        // Apps split the label at its first colon, even an escaped one.
        String name = portalName.replaceAll("[:\\s]+", " ").strip();
        String issuer = name.isEmpty() ? "Usher" : name;
        PercentEscaper escaper = new PercentEscaper("-._", false);
        return "otpauth://totp/" + escaper.escape(issuer) + ":" + escaper.escape(user) + "?secret=" + text(secret)
                + "&issuer=" + escaper.escape(issuer);
    }

    /**
     * Returns the time step of a code: the present one or, since clocks differ, a neighbor. If two have the same code
     * it is the later one, or the code would work twice.
     */
    public static OptionalLong stepOf(byte[] secret, String code, Instant now) {
        byte[] typed = code.getBytes(StandardCharsets.UTF_8);
        return LongStream.rangeClosed(step(now) - 1, step(now) + 1)
                .filter(step -> MessageDigest.isEqual(code(secret, step).getBytes(StandardCharsets.UTF_8), typed))
                .max();
    }

    public static long step(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), STEP_SECONDS);
    }

    public static String code(byte[] secret, long step) {
        byte[] hash = Hashing.hmacSha1(secret)
                .hashBytes(ByteBuffer.allocate(Long.BYTES).putLong(step).array())
                .asBytes();
        int truncated = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", truncated % 1_000_000);
    }
}
