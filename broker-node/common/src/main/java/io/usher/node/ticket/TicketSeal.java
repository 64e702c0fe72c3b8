package io.usher.node.ticket;

import io.usher.core.model.host.HostIncarnation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Seals the tickets of one broker for one registration of one host (HMAC), with a key that only these two can derive. A
 * host that verifies a seal knows that the broker made it, since only the host itself could have made it otherwise. A
 * seal takes a small part of the time of a signature, which would also convince third parties. Safe for use by several
 * threads.
 */
public final class TicketSeal {
    /**
     * Half of the hash, the minimum that RFC 2104 recommends. Only the host can tell whether a seal is valid, so that
     * guessing one takes 2^128 connections to it; and a short ticket leaves room in the routing token.
     */
    static final int BYTES = 16;

    private static final String ALGORITHM = "HmacSHA256";
    private static final byte[] DOMAIN = "usher ticket seal\0".getBytes(StandardCharsets.US_ASCII);
    /** A Mac is for one thread at a time. */
    private static final ThreadLocal<Mac> MACS = ThreadLocal.withInitial(TicketSeal::mac);

    private final KeyId broker;
    private final SecretKeySpec key;

    private TicketSeal(KeyId broker, SecretKeySpec key) {
        this.broker = broker;
        this.key = key;
    }

    /**
     * The two parties of a seal.
     *
     * @param broker the Ed25519 key of the broker
     * @param instance the agent's instance id, which is the public key of the host
     */
    record Parties(PublicKey broker, String instance, HostIncarnation incarnation) {}

    /**
     * Returns the seal that both parties derive, each from its own X25519 key and the public key of the other; empty if
     * the other key is of low order.
     */
    static Optional<TicketSeal> between(Parties parties, PrivateKey own, PublicKey other) {
        return KeyExchange.secret(own, other)
                .map(secret ->
                        new TicketSeal(KeyId.of(parties.broker()), new SecretKeySpec(key(parties, secret), ALGORITHM)));
    }

    /**
     * The one-step key derivation of NIST SP 800-56C with SHA-256: a counter, the secret, and the purpose of the key.
     */
    private static byte[] key(Parties parties, byte[] secret) {
        byte[] broker = parties.broker().getEncoded();
        byte[] instance = parties.instance().getBytes(StandardCharsets.US_ASCII);
        ByteBuffer input = ByteBuffer.allocate(
                2 * Integer.BYTES + Long.BYTES + secret.length + DOMAIN.length + broker.length + instance.length);
        input.putInt(1).put(secret).put(DOMAIN).put(broker);
        input.putLong(parties.incarnation().registered().index());
        input.putInt(parties.incarnation().registered().ordinal());
        return Fingerprint.sha256(input.put(instance).array());
    }

    /** Returns the text of a ticket for the host. The same ticket gives the same text every time. */
    public String seal(Ticket ticket) {
        byte[] bytes = TicketCodec.sealedBytes(ticket, broker);
        return TicketCodec.text(bytes, of(bytes));
    }

    /** Whether a ticket was sealed with this seal. Takes the same time wherever a wrong seal differs. */
    boolean isOn(TicketDecoding.Decoded decoded) {
        return MessageDigest.isEqual(of(decoded.signedBytes()), decoded.signature());
    }

    private byte[] of(byte[] bytes) {
        Mac mac = MACS.get();
        try {
            mac.init(key);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("every key must do for " + ALGORITHM, e);
        }
        return Arrays.copyOf(mac.doFinal(bytes), BYTES);
    }

    private static Mac mac() {
        try {
            return Mac.getInstance(ALGORITHM);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform must have " + ALGORITHM, e);
        }
    }
}
