package io.usher.node.ticket;

import io.usher.core.model.host.HostIncarnation;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/**
 * The key pair of an agent for sealed tickets, new at each start and kept in memory only.
 *
 * <p>The public half is also the agent's instance id. Both have to be random, new at each start and known to all
 * brokers for as long as the registration lasts; a separate id would have to be stored beside the key. Immutable.
 */
public final class HostKey {
    private static final PrivateKey PROBE = generate().privateKey;

    private final PrivateKey privateKey;
    private final String instance;

    private HostKey(KeyPair pair) {
        this.privateKey = pair.getPrivate();
        this.instance = Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    /** Creates the key of an agent that starts. */
    public static HostKey generate() {
        try {
            return new HostKey(
                    KeyPairGenerator.getInstance(KeyExchange.ALGORITHM).generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw KeyExchange.missing(e);
        }
    }

    /** Returns the public half, to register with: the X.509 encoding in base64, 60 characters. */
    public String instance() {
        return instance;
    }

    /**
     * Returns an agent's instance id; throws {@link IllegalArgumentException} if it is a key of low order, with which
     * everyone could compute the seal of its tickets.
     */
    public static String requireSafe(String instance) {
        if (decode(instance)
                .filter(key -> KeyExchange.secret(PROBE, key).isEmpty())
                .isPresent()) {
            throw new IllegalArgumentException("must not be a key of low order, found " + instance + "; make an "
                    + KeyExchange.ALGORITHM + " key");
        }
        return instance;
    }

    /** Reads the key from an agent's instance id; empty for an id that is no key. */
    static Optional<PublicKey> decode(String instance) {
        try {
            byte[] encoded = Base64.getDecoder().decode(instance);
            return Optional.of(
                    KeyFactory.getInstance(KeyExchange.ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the seal for a broker's tickets for a registration; empty for a key that brokers do not use for seals.
     */
    Optional<TicketSeal> sealOf(PublicKey broker, HostIncarnation incarnation) {
        return TicketSeal.between(
                new TicketSeal.Parties(broker, instance, incarnation), privateKey, KeyExchange.counterpart(broker));
    }

    @Override
    public String toString() {
        return "HostKey[" + instance + "]";
    }
}
