package io.usher.node.pki;

import io.usher.node.testing.FuzzTarget;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

class Pkcs12FuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() throws Exception {
        Credentials own =
                Authority.create("desk", Instant.now(), Duration.ofDays(1)).credentials();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("desk", own.key(), "x".toCharArray(), new X509Certificate[] {own.certificate()});
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        store.store(file, "x".toCharArray());
        return List.of(file.toByteArray());
    }

    @Override
    protected boolean accepts(byte[] input) {
        try {
            return Pkcs12.isOne(input)
                    && Pkcs12.toPem(Path.of("desk.pfx"), input, () -> "x").contains("PRIVATE KEY");
        } catch (GeneralSecurityException refused) {
            return false;
        }
    }
}
