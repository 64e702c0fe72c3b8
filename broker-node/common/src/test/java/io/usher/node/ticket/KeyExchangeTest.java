package io.usher.node.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.interfaces.XECPublicKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class KeyExchangeTest {

    /** The test of libsodium for its own conversion, {@code ed25519_convert}. */
    private static final String SEED = "421151a459faeade3d247115f94aedae42318124095afabe4d1451a559faedee";

    private static final String PUBLIC = "f1814f0e8ff1043d8a44d25babff3cedcae6c22c3edaa48f857ae70de2baae50";
    private static final String PRIVATE = "8052030376d47112be7f73ed7a019293dd12ad910b654455798b4667d73de166";

    @Test
    void convertsKeysAsLibsodiumDoes() throws GeneralSecurityException {
        KeyPair broker = ed25519(SEED);
        KeyPair host = KeyPairGenerator.getInstance("X25519").generateKeyPair();
        PrivateKey expected = KeyFactory.getInstance("X25519")
                .generatePrivate(new XECPrivateKeySpec(
                        NamedParameterSpec.X25519, HexFormat.of().parseHex(PRIVATE)));

        assertThat(((XECPublicKey) KeyExchange.counterpart(broker.getPublic())).getU())
                .isEqualTo(littleEndian(PUBLIC));
        assertThat(KeyExchange.secret(KeyExchange.counterpart(broker.getPrivate()), host.getPublic()))
                .hasValueSatisfying(secret -> assertThat(secret)
                        .isEqualTo(
                                KeyExchange.secret(expected, host.getPublic()).orElseThrow()));
    }

    @Test
    void bothSidesComeToTheSameSecret() throws GeneralSecurityException {
        for (int round = 0; round < 50; round++) {
            KeyPair broker = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            KeyPair host = KeyPairGenerator.getInstance("X25519").generateKeyPair();
            PublicKey open = KeyExchange.counterpart(broker.getPublic());

            byte[] here = KeyExchange.secret(KeyExchange.counterpart(broker.getPrivate()), host.getPublic())
                    .orElseThrow();

            assertThat(KeyExchange.secret(host.getPrivate(), open))
                    .hasValueSatisfying(there -> assertThat(there).isEqualTo(here));
        }
    }

    /** The JDK makes the seed of whatever chance gives. */
    private static KeyPair ed25519(String seed) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        generator.initialize(NamedParameterSpec.ED25519, new SecureRandom() {
            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(HexFormat.of().parseHex(seed), 0, bytes, 0, bytes.length);
            }
        });
        return generator.generateKeyPair();
    }

    private static BigInteger littleEndian(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        BigInteger number = BigInteger.ZERO;
        for (int i = bytes.length - 1; i >= 0; i--) {
            number = number.shiftLeft(8).or(BigInteger.valueOf(bytes[i] & 0xFF));
        }
        return number;
    }
}
