package io.usher.node.ticket;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.KeyAgreement;

/**
 * Derives shared secrets with X25519. Brokers have an Ed25519 key and need no second one: both curves are the same in
 * two forms (RFC 7748, section 4.1), so that every key of one has a counterpart on the other. libsodium and age convert
 * keys in the same way.
 */
final class KeyExchange {
    static final String ALGORITHM = "X25519";

    private static final int SECRET_BYTES = 32;
    private static final BigInteger PRIME = BigInteger.ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));

    private KeyExchange() {}

    /** Returns the X25519 half that belongs to the private half of an Ed25519 key. */
    static PrivateKey counterpart(PrivateKey signing) {
        byte[] seed = ((EdECPrivateKey) signing).getBytes().orElseThrow();
        try {
            byte[] scalar = Arrays.copyOf(MessageDigest.getInstance("SHA-512").digest(seed), SECRET_BYTES);
            return KeyFactory.getInstance(ALGORITHM)
                    .generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar));
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /** Returns the X25519 half that belongs to the public half of an Ed25519 key. */
    static PublicKey counterpart(PublicKey signing) {
        BigInteger y = ((EdECPublicKey) signing).getPoint().getY();
        // Inverts by exponentiation, which gives 0 for 1/0: a key with which no secret can be agreed.
        BigInteger inverse = BigInteger.ONE.subtract(y).modPow(PRIME.subtract(BigInteger.TWO), PRIME);
        BigInteger u = BigInteger.ONE.add(y).multiply(inverse).mod(PRIME);
        try {
            return KeyFactory.getInstance(ALGORITHM).generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, u));
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /**
     * Returns the shared secret of two keys; empty for a public key of low order, which gives zero with every private
     * key.
     */
    static Optional<byte[]> secret(PrivateKey own, PublicKey other) {
        try {
            KeyAgreement agreement = KeyAgreement.getInstance(ALGORITHM);
            agreement.init(own);
            agreement.doPhase(other, true);
            return Optional.of(agreement.generateSecret());
        } catch (InvalidKeyException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    static IllegalStateException missing(GeneralSecurityException cause) {
        return new IllegalStateException("every Java platform from 11 on must have " + ALGORITHM, cause);
    }
}
