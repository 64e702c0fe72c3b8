package io.usher.node.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/** Reads PKCS #12 files (.pfx, .p12), also with the RC2 and 3DES of older exports. */
public final class Pkcs12 {

    /** A sequence whose first element is the version, 3. */
    private static final Pattern START = Pattern.compile("30(80|81..|82....|83......)020103");

    private static final int START_BYTES = 8;

    private Pkcs12() {}

    /** Whether a file begins like one. */
    public static boolean isOne(byte[] file) {
        return START.matcher(HexFormat.of().formatHex(Arrays.copyOf(file, START_BYTES)))
                .lookingAt();
    }

    /**
     * Returns key and certificates as PEM.
     *
     * @param name of the file, for messages
     * @param password asked only if the file has one
     * @throws GeneralSecurityException if it cannot be read; says why
     */
    public static String toPem(Path name, byte[] file, Supplier<String> password) throws GeneralSecurityException {
        Optional<String> unprotected = open(name, file, "");
        if (unprotected.isPresent()) {
            return unprotected.get();
        }
        String given = password.get();
        return open(name, file, given)
                .orElseThrow(() -> new GeneralSecurityException(
                        "the password of " + name + (given.isEmpty() ? " is required" : " is wrong")));
    }

    /** Empty if the password is wrong. */
    private static Optional<String> open(Path name, byte[] file, String password) throws GeneralSecurityException {
        // For the legacy ciphers, the JDK takes only printable ASCII in a password.
        boolean isAscii = password.matches("[ -~]*");
        KeyStore store =
                isAscii ? KeyStore.getInstance("PKCS12") : KeyStore.getInstance("PKCS12", new BouncyCastleProvider());
        try {
            store.load(new ByteArrayInputStream(file), password.toCharArray());
            return Optional.of(contents(name, store, password));
        } catch (UnrecoverableKeyException e) {
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            if (e.getCause() instanceof UnrecoverableKeyException
                    || e.toString().contains("wrong password")) {
                return Optional.empty();
            }
            String cause = Objects.requireNonNullElse(e.getMessage(), "it ends too early");
            throw new GeneralSecurityException(
                    name + " is a damaged or unsupported PKCS #12 file (" + cause + "); export it again", e);
        }
    }

    private static String contents(Path name, KeyStore store, String password)
            throws IOException, GeneralSecurityException {
        StringBuilder pem = new StringBuilder();
        int keys = 0;
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                keys++;
                pem.append(PemFiles.text(key));
                Certificate[] chain = store.getCertificateChain(alias);
                for (Certificate each : Objects.requireNonNullElse(chain, new Certificate[0])) {
                    pem.append(PemFiles.text((X509Certificate) each));
                }
            } else if (store.getCertificate(alias) instanceof X509Certificate issuer) {
                pem.append(PemFiles.text(issuer));
            }
        }
        if (keys != 1) {
            throw new GeneralSecurityException("expected one encrypted private key in " + name + ", found " + keys
                    + "; export the portal's certificate with its private key");
        }
        return pem.toString();
    }
}
