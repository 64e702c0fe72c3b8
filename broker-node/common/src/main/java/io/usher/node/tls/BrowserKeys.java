package io.usher.node.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Optional;
import java.util.Set;

/** The keys of servers to which every browser can connect. Chromium supports neither Ed25519 nor P-521. */
public final class BrowserKeys {
    private static final int SHORTEST_RSA_BITS = 2048;
    private static final Set<Integer> CURVE_BITS = Set.of(256, 384);

    private BrowserKeys() {}

    /** Returns why browsers refuse the key of a server, and what to do; empty if they accept it. */
    public static Optional<String> problem(Path certificate, Path key) throws IOException, GeneralSecurityException {
        return problem(TlsIdentity.read(certificate, key).chain().get(0).getPublicKey());
    }

    static Optional<String> problem(PublicKey key) {
        if (key instanceof RSAPublicKey rsa) {
            int bits = rsa.getModulus().bitLength();
            return bits >= SHORTEST_RSA_BITS ? Optional.empty() : refused("RSA key of " + bits + " bits");
        }
        if (key instanceof ECPublicKey curve) {
            int bits = curve.getParams().getCurve().getField().getFieldSize();
            return CURVE_BITS.contains(bits) ? Optional.empty() : refused("ECDSA key of " + bits + " bits");
        }
        return refused(key.getAlgorithm() + " key");
    }

    private static Optional<String> refused(String key) {
        return Optional.of("browsers do not accept this " + key
                + "; request a certificate for an ECDSA key on P-256 or P-384, or an RSA key of at least 2048 bits");
    }
}
