package io.usher.node.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.jce.ECNamedCurveTable;
import org.bouncycastle.jce.spec.ECNamedCurveParameterSpec;

/**
 * The private keys that a machine or user generates locally. They never leave the machine and are reused on renewal, so
 * that only the certificate file is replaced and a pair is never left half updated.
 */
public final class OwnKeys {

    private OwnKeys() {}

    /**
     * Reads a key, or makes it if the file does not exist. Only the owner can read the file.
     *
     * @throws IOException when it cannot be read or written, or was not made here; says what to do
     */
    public static KeyPair in(Path file) throws IOException {
        if (!Files.exists(file)) {
            KeyPair made = Authority.newKeys();
            PemFiles.writeKey(file, made.getPrivate());
            return made;
        }
        try {
            PrivateKey known = PemContents.read(file).key();
            return new KeyPair(publicHalf(known), known);
        } catch (GeneralSecurityException e) {
            // The message of the cause could quote the file.
            throw new IOException(
                    file + " is not a key that Usher created; move it and the certificate beside it away, then join"
                            + " again");
        }
    }

    /** The JDK stores the private half alone. */
    static PublicKey publicHalf(PrivateKey key) throws GeneralSecurityException {
        ECNamedCurveParameterSpec curve = ECNamedCurveTable.getParameterSpec(Authority.CURVE);
        if (!(key instanceof ECPrivateKey known)
                || !known.getParams().getOrder().equals(curve.getN())) {
            throw new GeneralSecurityException("a key on another curve");
        }
        org.bouncycastle.math.ec.ECPoint point =
                curve.getG().multiply(known.getS()).normalize();
        return KeyFactory.getInstance("EC")
                .generatePublic(new ECPublicKeySpec(
                        new ECPoint(
                                point.getAffineXCoord().toBigInteger(),
                                point.getAffineYCoord().toBigInteger()),
                        known.getParams()));
    }
}
