package io.usher.node.factor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.UserName;
import io.usher.node.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passkeys with an authenticator in software, whose answers are then damaged. */
class PasskeysTest {

    private static final String ORIGIN = "https://desk.example";
    private static final UserFactors ANNA = UserFactors.none(new LogPosition(1, 0), new UserName("anna"));

    private final String challenge = Passkeys.newChallenge();
    private final KeyPair pair;

    PasskeysTest() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        pair = generator.generateKeyPair();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://192.0.2.1", "https://[2001:db8::1]", "http://desk.example", "https://a/b", ""})
    void thereAreNoPasskeysWithoutTlsAndAName(String origin) {
        assertThat(Passkeys.at(origin, ANNA)).isEmpty();
    }

    @Test
    void aPasskeyAnswersOnlyItsChallengeAtItsOwnOrigin() throws GeneralSecurityException {
        UserFactors own = enrolled();
        Passkeys passkeys = Passkeys.at(ORIGIN, own).orElseThrow();

        assertThat(passkeys.signed(challenge, assertion(ORIGIN)))
                .isEqualTo(new FactorAttempt(FactorKind.PASSKEY, "AQID", 0, challenge));
        assertThat(passkeys.signed(Passkeys.newChallenge(), assertion(ORIGIN)).evidence())
                .isEmpty();
        assertThat(passkeys.signed("", assertion(ORIGIN)).evidence()).isEmpty();
        assertThat(passkeys.signed(challenge, assertion("https://desk.example.test"))
                        .evidence())
                .isEmpty();
        assertThat(Passkeys.at("https://desk.example.test", own).orElseThrow().areEnrolled())
                .isFalse();
    }

    @Test
    void damagedAnswersNeitherSignInNorThrow() throws GeneralSecurityException {
        long seed = Seeds.first();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Passkeys enrolled = Passkeys.at(ORIGIN, enrolled()).orElseThrow();
        Passkeys none = Passkeys.at(ORIGIN, ANNA).orElseThrow();
        byte[] signature = sign(ORIGIN);

        for (int i = 0; i < 150; i++) {
            String answer = assertion(ORIGIN, damaged(authenticatorData(1), random), signature);
            assertThat(enrolled.signed(challenge, answer).evidence()).isEmpty();
            assertThat(enrolled.signed(challenge, answer.substring(0, random.nextInt(answer.length())))
                            .evidence())
                    .isEmpty();
            // Without attestation, some damage gives another valid passkey.
            assertThat(none.created(challenge, registration(damaged(attestation(), random))))
                    .isNotNull();
        }
        byte[] nested = new byte[12_000];
        Arrays.fill(nested, (byte) 0x81);
        assertThat(none.created(challenge, registration(nested))).isEmpty();
        assertThat(none.created(challenge, "[".repeat(Passkeys.MAX_ANSWER))).isEmpty();
    }

    @Test
    void theAttestationThatNeedsAnotherLibraryIsRefused() {
        HexFormat hex = HexFormat.of();
        String format = "71" + hex.formatHex("android-safetynet".getBytes(StandardCharsets.US_ASCII));
        byte[] attestation = hex.parseHex(hex.formatHex(attestation()).replaceFirst("646e6f6e65", format));

        assertThat(Passkeys.at(ORIGIN, ANNA).orElseThrow().created(challenge, registration(attestation)))
                .isEmpty();
    }

    private static byte[] damaged(byte[] bytes, Random random) {
        int at = random.nextInt(bytes.length);
        bytes[at] = (byte) (bytes[at] ^ (1 + random.nextInt(255)));
        return bytes;
    }

    private UserFactors enrolled() {
        NewFactor made = Passkeys.at(ORIGIN, ANNA)
                .orElseThrow()
                .created(challenge, registration(attestation()))
                .orElseThrow();
        return ANNA.with(List.of(new Factor(made.credential(), 0, new LogTime(0))));
    }

    /** The CBOR of {fmt: "none", attStmt: {}, authData}, with the credential id 010203 and a COSE key. */
    private byte[] attestation() {
        ECPublicKey key = (ECPublicKey) pair.getPublic();
        byte[] data = Bytes.concat(
                authenticatorData(0x41),
                new byte[16],
                HexFormat.of()
                        .parseHex("0003010203a5010203262001215820%064x225820%064x"
                                .formatted(key.getW().getAffineX(), key.getW().getAffineY())));
        return Bytes.concat(
                HexFormat.of()
                        .parseHex("a363666d74646e6f6e656761747453746d74a068617574684461746158%02x"
                                .formatted(data.length)),
                data);
    }

    private static byte[] authenticatorData(int flags) {
        return Bytes.concat(
                sha256("desk.example".getBytes(StandardCharsets.UTF_8)), new byte[] {(byte) flags, 0, 0, 0, 0});
    }

    private String registration(byte[] attestation) {
        return answer("create", ORIGIN, "\"attestationObject\":\"" + text(attestation) + "\"");
    }

    private byte[] sign(String origin) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(pair.getPrivate());
        signature.update(Bytes.concat(authenticatorData(1), sha256(clientData("get", origin))));
        return signature.sign();
    }

    private String assertion(String origin) throws GeneralSecurityException {
        return assertion(origin, authenticatorData(1), sign(origin));
    }

    private String assertion(String origin, byte[] data, byte[] signature) {
        return answer(
                "get",
                origin,
                "\"authenticatorData\":\"%s\",\"signature\":\"%s\"".formatted(text(data), text(signature)));
    }

    private String answer(String type, String origin, String fields) {
        return """
                {"id":"AQID","type":"public-key","clientExtensionResults":{},"response":{"clientDataJSON":"%s",%s}}""".formatted(text(clientData(type, origin)), fields);
    }

    private byte[] clientData(String type, String origin) {
        return "{\"type\":\"webauthn.%s\",\"challenge\":\"%s\",\"origin\":\"%s\"}"
                .formatted(type, challenge, origin)
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] sha256(byte[] bytes) {
        return Hashing.sha256().hashBytes(bytes).asBytes();
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
