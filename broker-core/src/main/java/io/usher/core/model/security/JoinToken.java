package io.usher.core.model.security;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lets machines or people join the site for a while. Its secret is never part of the state.
 *
 * @param id position of the command that created it
 * @param settings who may join
 * @param secretSha256 SHA-256 of the secret, in hexadecimal
 * @param created log time
 * @param ends expiry time
 * @param uses how often it was used
 * @param joined who joined with it, the latest {@link #MAX_JOINED}, in order of time
 * @param creator who created it; empty for a broker
 */
public record JoinToken(
        LogPosition id,
        JoinTokenSettings settings,
        String secretSha256,
        LogTime created,
        LogTime ends,
        int uses,
        List<String> joined,
        Optional<Origin> creator) {

    /** How many of those that joined are listed. */
    public static final int MAX_JOINED = 100;

    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    public JoinToken {
        joined = List.copyOf(joined);
        requireHash(secretSha256);
    }

    /** Checks the form of a hash; does not repeat it. */
    public static String requireHash(String sha256) {
        if (!SHA_256.matcher(sha256).matches()) {
            throw new IllegalArgumentException("the hash of a secret must have 64 hexadecimal digits in lower case");
        }
        return sha256;
    }

    /** Whether this is the hash of the token's secret; takes the same time for every wrong one. */
    public boolean isSecret(String sha256) {
        return MessageDigest.isEqual(
                secretSha256.getBytes(StandardCharsets.US_ASCII), sha256.getBytes(StandardCharsets.US_ASCII));
    }

    public boolean isOver(LogTime now) {
        return !ends.isAfter(now);
    }

    public boolean isUsedUp() {
        return settings.maxUses() > 0 && uses >= settings.maxUses();
    }

    /** The token after one more use. */
    public JoinToken usedBy(String joiner) {
        List<String> all = new ArrayList<>(joined);
        all.remove(joiner);
        all.add(joiner);
        return new JoinToken(
                id,
                settings,
                secretSha256,
                created,
                ends,
                uses == Integer.MAX_VALUE ? uses : uses + 1,
                all.subList(Math.max(0, all.size() - MAX_JOINED), all.size()),
                creator);
    }
}
