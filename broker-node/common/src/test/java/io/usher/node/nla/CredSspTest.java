package io.usher.node.nla;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.usher.node.nla.NlaException.Kind;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredSspTest {

    private static final WindowsAccount VERA = new WindowsAccount("CORP", "vera");
    private static final String PASSWORD = "Größer-als-8";
    private static final ByteString CHALLENGE = FakeNlaHost.challenge(6, FakeNlaHost.CHALLENGE);

    private static final ByteString EDGES = ByteString.fromHex("00017f808184a0ff");

    private final PublicKey key = newKey();
    private final FakeNlaHost host = new FakeNlaHost(VERA, PASSWORD, key);
    private final CredSsp client = newClient();

    CredSspTest() throws GeneralSecurityException, NlaException {}

    private static PublicKey newKey() throws GeneralSecurityException {
        return KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic();
    }

    private CredSsp newClient() throws NlaException {
        return new NlaClient(WindowsDomain.NONE).prepare(VERA, PASSWORD, "win1", key);
    }

    private NlaException failure(ByteString answer) {
        return catchThrowableOfType(NlaException.class, () -> client.receive(answer));
    }

    @Test
    void theHostGetsThePasswordOnceItHasProvedItselfAlsoByteByByte() throws NlaException {
        ByteString proof = ByteString.EMPTY;
        for (int i = 0; i < CHALLENGE.size(); i++) {
            proof = proof.concat(client.receive(CHALLENGE.substring(i, i + 1)));
        }
        assertThatIllegalStateException().isThrownBy(() -> client.credentials(VERA, PASSWORD));

        client.receive(host.accept(proof));

        assertThat(host.credentials(client.credentials(VERA, PASSWORD)).toByteArray())
                .endsWith(Primitives.utf16(PASSWORD).toByteArray());
    }

    @Test
    void aHostBehindSomebodyElsesTlsGetsNoPassword() throws Exception {
        ByteString answer = new FakeNlaHost(VERA, PASSWORD, newKey()).accept(client.receive(CHALLENGE));

        assertThat(failure(answer)).hasMessageContaining("another key");
        assertThat(client.isAuthenticated()).isFalse();
    }

    @Test
    void oldVersionsAndWeakNtlmGetNoProof() {
        byte[] without128Bits = FakeNlaHost.CHALLENGE.toByteArray();
        without128Bits[23] = (byte) 0xc2;

        assertThat(failure(FakeNlaHost.challenge(4, FakeNlaHost.CHALLENGE)).kind())
                .isEqualTo(Kind.OUTDATED_HOST);
        assertThat(failure(FakeNlaHost.challenge(6, ByteString.copyFrom(without128Bits)))
                        .kind())
                .isEqualTo(Kind.OUTDATED_HOST);
    }

    @ParameterizedTest
    @CsvSource({
        "0xC000006D, WRONG_PASSWORD",
        "-0x3FFFFF93, WRONG_PASSWORD",
        "0xC00700EA, WRONG_PASSWORD",
        "0xC0000224, PASSWORD_EXPIRED",
        "0xC0000234, ACCOUNT_LOCKED",
        "0xC000006F, LOGON_DENIED",
        "0xC000006E, ACCOUNT_RESTRICTED",
        "0xC0000070, WORKSTATION_DENIED",
        "0xC0000418, NTLM_BLOCKED",
        "0x80090302, NTLM_BLOCKED",
        "0xC0000001, FAILED"
    })
    void statusCodesAreExplained(long status, Kind kind) throws IOException, NlaException {
        client.receive(CHALLENGE);

        assertThat(failure(FakeNlaHost.error(status)).kind()).isEqualTo(kind);
    }

    @Test
    void aClosedConnectionIsARefusalOnlyAfterTheProof() throws NlaException {
        assertThat(client.interrupted("closed").kind()).isEqualTo(Kind.FAILED);
        client.receive(CHALLENGE);
        assertThat(client.interrupted("closed").kind()).isEqualTo(Kind.WRONG_PASSWORD);
    }

    @Test
    void aMessageThatIsTooLongFailsAtItsHeader() {
        assertThat(failure(ByteString.fromHex("30824000"))).hasMessageContaining("up to 16384 bytes");
    }

    @Test
    void aChallengeThatIsTooLongIsRefused() {
        ByteString padded = FakeNlaHost.CHALLENGE.concat(Primitives.zeros(NtlmChallenge.MAX_BYTES));

        assertThat(failure(FakeNlaHost.challenge(6, padded))).hasMessageContaining("up to 8192 bytes");
    }

    @Test
    void deepNestingIsRefused() {
        ByteString nested = ByteString.fromHex("30823e80" + "3080".repeat(8_000));

        assertThat(failure(nested)).hasMessageContaining("in DER");
    }

    @Test
    void damagedAnswersFailCleanlyAndAuthenticateNobody() throws NlaException {
        long seed = Long.getLong("usher.test.seed", System.nanoTime());
        Random random = new Random(seed);
        int refusals = 0;
        for (int round = 0; round < 2_000; round++) {
            CredSsp second = newClient();
            TsRequest good = TsRequest.parse(host.accept(second.receive(CHALLENGE)));
            ByteString binding = damaged(good.binding(), random);
            ByteString answer = new TsRequest(6, good.token(), good.credentials(), binding, good.nonce()).encode();
            assertThat(refuses(second, answer, seed)).as("seed %d", seed).isEqualTo(!binding.equals(good.binding()));
            for (ByteString first : List.of(
                    damaged(CHALLENGE, random), FakeNlaHost.challenge(6, damaged(FakeNlaHost.CHALLENGE, random)))) {
                refusals += refuses(newClient(), first, seed) ? 1 : 0;
            }
        }
        assertThat(refusals).as("seed %d", seed).isBetween(1_000, 3_900);
    }

    private static boolean refuses(CredSsp exchange, ByteString answer, long seed) {
        try {
            exchange.receive(answer);
            return false;
        } catch (NlaException e) {
            return true;
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed, e);
        }
    }

    private static ByteString damaged(ByteString message, Random random) {
        byte[] bytes = message.toByteArray();
        for (int changes = random.nextInt(4); changes >= 0; changes--) {
            // Half of them in the headers, and half with the values that lengths and tags are sensitive to.
            int at = random.nextInt(random.nextBoolean() ? 24 : bytes.length);
            bytes[at] = random.nextBoolean() ? (byte) random.nextInt() : EDGES.byteAt(random.nextInt(EDGES.size()));
        }
        return ByteString.copyFrom(bytes, 0, random.nextInt(8) == 0 ? random.nextInt(bytes.length) : bytes.length);
    }
}
