package io.usher.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemContents;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates and keys in the forms in which authorities, openssl and Windows save them. */
class IdentityTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path folder = Path.of("");

    private final Authority authority = Authority.create("ours", Instant.now(), DAY);
    private final Credentials broker =
            authority.issue(new Holder("b1", List.of(), List.of()), Purpose.CLIENT, Instant.now(), DAY);

    private Path certificate = folder;
    private Path key = folder;

    @BeforeEach
    void write() throws IOException {
        PemFiles.write(folder, "b1", broker);
        PemFiles.write(folder, "ca", authority.credentials());
        certificate = folder.resolve("b1.crt");
        key = folder.resolve("b1.key");
    }

    private Path pem(Object... parts) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            for (Object part : parts) {
                writer.writeObject(part);
            }
        }
        return Files.writeString(folder.resolve("other.pem"), text.toString());
    }

    private TlsIdentity read() throws IOException, GeneralSecurityException {
        return TlsIdentity.read(certificate, key);
    }

    @Test
    void isReadWithAByteOrderMarkAndLineEndsOfWindows() throws Exception {
        for (Path file : List.of(certificate, key)) {
            Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
        }

        assertThat(read().chain()).containsExactly(broker.certificate());
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\r\n> ", "\n\u00a0\u00a0"})
    void isReadAsItIsCopiedOutOfAMail(String lineBreak) throws Exception {
        Files.writeString(certificate, ("Hello,\n" + Files.readString(certificate)).replace("\n", lineBreak));

        assertThat(read().chain()).containsExactly(broker.certificate());
    }

    @Test
    void isReadInUtf16AsPowerShellWritesIt() throws Exception {
        Files.writeString(certificate, Files.readString(certificate), StandardCharsets.UTF_16);

        assertThat(read().chain()).containsExactly(broker.certificate());
    }

    @Test
    void isReadWithAKeyOfSec1AsOpensslWritesIt() throws Exception {
        ECPrivateKey sec1 = ECPrivateKey.getInstance(
                PrivateKeyInfo.getInstance(broker.key().getEncoded()).parsePrivateKey());
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(broker.key().getEncoded());
        byte[] whole = new ECPrivateKey(
                        256, sec1.getKey(), info.getPrivateKeyAlgorithm().getParameters())
                .getEncoded();
        key = pem(
                new PemObject(
                        "EC PARAMETERS",
                        info.getPrivateKeyAlgorithm()
                                .getParameters()
                                .toASN1Primitive()
                                .getEncoded()),
                new PemObject("EC PRIVATE KEY", whole));

        assertThat(read().chain()).containsExactly(broker.certificate());
    }

    @Test
    void takesAnRsaKeyOfPkcs1ForThatOfAnotherCertificate() throws Exception {
        KeyPair rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        byte[] pkcs1 = PrivateKeyInfo.getInstance(rsa.getPrivate().getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();
        key = pem(new PemObject("RSA PRIVATE KEY", pkcs1));

        assertThat(PemContents.read(key).key()).isEqualTo(rsa.getPrivate());
        assertThatThrownBy(this::read)
                .hasMessage("the key in " + key + " does not match the certificate in " + certificate);
    }

    @Test
    void beginsWithItsOwnCertificateInWhateverOrderTheChainIs() throws Exception {
        certificate = pem(authority.credentials().certificate(), broker.certificate());

        assertThat(read().chain())
                .containsExactly(broker.certificate(), authority.credentials().certificate());
    }

    @Test
    void saysWhatMakesAKeyUsableThatIsEncrypted() throws Exception {
        AlgorithmIdentifier password = new AlgorithmIdentifier(PKCSObjectIdentifiers.id_PBES2);
        key = pem(new PemObject(
                "ENCRYPTED PRIVATE KEY", new EncryptedPrivateKeyInfo(password, new byte[16]).getEncoded()));

        assertThatThrownBy(this::read)
                .hasMessageContaining("is encrypted")
                .hasMessageEndingWith("openssl pkey -in " + key + " -out NEW.key");
    }

    @Test
    void saysWhatIsSwapped() {
        assertThatThrownBy(() -> TlsIdentity.read(key, certificate))
                .hasMessageContaining("certificate and key are swapped");
        assertThatThrownBy(() -> TlsIdentity.read(key, key))
                .hasMessage("there is no certificate in " + key + ", but a private key");
        assertThatThrownBy(() -> TlsIdentity.read(certificate, certificate))
                .hasMessage("there is no private key in " + certificate + ", but a certificate");
    }

    @Test
    void saysHowToTakeThemOutOfAStore() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("b1", broker.key(), new char[0], new Certificate[] {broker.certificate()});
        key = folder.resolve("b1.p12");
        try (OutputStream out = Files.newOutputStream(key)) {
            store.store(out, new char[0]);
        }

        assertThatThrownBy(this::read)
                .hasMessageContaining("openssl pkcs12 -in " + key + " -nokeys -out NEW.crt")
                .hasMessageContaining("openssl pkcs12 -in " + key + " -nocerts -nodes -out NEW.key");
    }

    @Test
    void takesACertificateThatIsNoPem() throws Exception {
        Files.write(certificate, broker.certificate().getEncoded());

        assertThat(read().chain()).containsExactly(broker.certificate());
        PrivateKey own = broker.key();
        Files.write(key, own.getEncoded());
        assertThatThrownBy(this::read).hasMessageEndingWith("openssl pkey -inform der -in " + key + " -out NEW.key");
    }
}
