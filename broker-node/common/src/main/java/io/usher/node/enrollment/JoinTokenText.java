package io.usher.node.enrollment;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.usher.node.config.Address;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/**
 * The text form of a join token: one line with the site's addresses, the fingerprint of its CA, and the secret that
 * authorizes enrollment.
 *
 * @param purpose what the token is good for
 * @param site id of the site
 * @param brokers API addresses of some of its brokers, 1 to {@link #MAX_BROKERS}
 * @param authoritySha256 SHA-256 of the certificate of the site's CA, in DER
 * @param name of the token, joinTokens/{joinToken}, or hosts/{host} for a clone
 * @param secret is in no text but {@link #text()}
 */
public record JoinTokenText(
        Purpose purpose,
        String site,
        List<Address> brokers,
        ByteString authoritySha256,
        String name,
        ByteString secret) {

    /** More would make the line long, and one that answers is enough. */
    public static final int MAX_BROKERS = 5;

    private static final String PREFIX = "usher_";
    private static final int VERSION = 1;
    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_LENGTH = 2_000;

    public JoinTokenText {
        brokers = List.copyOf(brokers);
        if (brokers.isEmpty() || brokers.size() > MAX_BROKERS) {
            throw new IllegalArgumentException(
                    "a token must name 1 to " + MAX_BROKERS + " brokers, found " + brokers.size());
        }
    }

    /** The token of a clone, which is named after its host. */
    public static JoinTokenText ofClone(
            String site, List<Address> brokers, byte[] authority, String host, byte[] secret) {
        return new JoinTokenText(
                Purpose.PURPOSE_HOST,
                site,
                brokers,
                ByteString.copyFrom(authority),
                "hosts/" + host,
                ByteString.copyFrom(secret));
    }

    /** Returns the line to copy. */
    public String text() {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeByte(VERSION);
            out.writeByte(purpose.getNumber());
            write(out, site.getBytes(StandardCharsets.UTF_8));
            out.writeByte(brokers.size());
            for (Address broker : brokers) {
                write(out, broker.toString().getBytes(StandardCharsets.UTF_8));
            }
            write(out, authoritySha256.toByteArray());
            write(out, name.getBytes(StandardCharsets.UTF_8));
            write(out, secret.toByteArray());
            out.write(checksum(bytes.toByteArray()));
            return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("a byte array can be written to", e);
        }
    }

    private static void write(DataOutputStream out, byte... part) throws IOException {
        if (part.length > 255) {
            throw new IllegalArgumentException("a part of a token must have at most 255 bytes, found " + part.length);
        }
        out.writeByte(part.length);
        out.write(part);
    }

    private static byte[] checksum(byte... content) {
        return Arrays.copyOf(Hashing.sha256().hashBytes(content).asBytes(), CHECKSUM_BYTES);
    }

    /** Whether a text is meant as a token. */
    public static boolean isToken(String text) {
        return bare(text).startsWith(PREFIX);
    }

    /** Drops blanks, quotes, and characters outside ASCII, which some locales turn into question marks. */
    private static String bare(String text) {
        return text.replaceAll("[\\P{Graph}\"'`<>?]", "");
    }

    /**
     * Reads the line. Quotes, blanks and line breaks, as mail and chat programs add them, do not matter.
     *
     * @throws IllegalArgumentException when it is no token, or is mistyped or cut; the message does not repeat it
     */
    public static JoinTokenText parse(String line) {
        String text = bare(line);
        if (!text.startsWith(PREFIX)) {
            throw new IllegalArgumentException(
                    "expected a join token, which begins with " + PREFIX + "; 'usher token create' prints one");
        }
        if (text.length() > MAX_LENGTH) {
            throw damaged();
        }
        byte[] all;
        try {
            all = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw damaged();
        }
        byte[] content = Arrays.copyOf(all, Math.max(0, all.length - CHECKSUM_BYTES));
        if (!Arrays.equals(checksum(content), Arrays.copyOfRange(all, content.length, all.length))) {
            throw damaged();
        }
        return read(content);
    }

    private static IllegalArgumentException damaged() {
        return new IllegalArgumentException(
                "the join token is mistyped or incomplete; copy the whole line that 'usher token create' printed");
    }

    private static JoinTokenText read(byte... content) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(content))) {
            int version = in.readUnsignedByte();
            Purpose purpose = Purpose.forNumber(in.readUnsignedByte());
            if (version != VERSION || purpose == null) {
                throw new IllegalArgumentException(
                        "the join token is from a newer version; install that version here, too");
            }
            String site = text(in);
            List<Address> brokers = new ArrayList<>();
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                brokers.add(Address.parse(text(in)));
            }
            return new JoinTokenText(purpose, site, brokers, bytes(in), text(in), bytes(in));
        } catch (IOException e) {
            throw damaged();
        }
    }

    private static String text(DataInputStream in) throws IOException {
        return bytes(in).toStringUtf8();
    }

    private static ByteString bytes(DataInputStream in) throws IOException {
        return ByteString.copyFrom(in.readNBytes(in.readUnsignedByte()));
    }

    /** Returns the purpose as a word, such as broker. */
    public String purposeWord() {
        return purpose.name().substring("PURPOSE_".length()).toLowerCase(Locale.ROOT);
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return name + " of site " + site + " for a " + purposeWord();
    }
}
