package io.usher.node.wire;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

/** The secret of a sign-in: a prefix that tells it from other bearer tokens, and 32 random bytes in base64url. */
public final class SignInToken {

    public static final String PREFIX = "usher_signin_";

    private static final Pattern FORM = Pattern.compile(PREFIX + "[A-Za-z0-9_-]{43}=?");

    private SignInToken() {}

    /** Returns a new token. */
    public static String create() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Whether a text has the form of a token. */
    public static boolean isWellFormed(String text) {
        return FORM.matcher(text).matches();
    }

    /** Returns what the site keeps of a token: its SHA-256 in hexadecimal. */
    public static String sha256(String token) {
        return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).toString();
    }
}
