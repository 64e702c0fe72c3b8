package io.usher.node.nla;

import static com.google.protobuf.ByteString.fromHex;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** The examples of MS-NLMP 4.2.4. */
class NtlmTest {

    private static final ByteString SESSION_KEY = fromHex("55".repeat(16));

    @Test
    void theResponseAndItsKeysAreThoseOfTheSpecification() throws NlaException {
        NtlmChallenge challenge = NtlmChallenge.parse(FakeNlaHost.CHALLENGE);
        ByteString key = NtlmResponse.key(new WindowsAccount("Domain", "User"), "Password");

        NtlmResponse response = NtlmResponse.of(
                key, challenge.nonce(), fromHex("aa".repeat(8)), Primitives.zeros(8), challenge.pairs());

        assertThat(key).isEqualTo(fromHex("0c868a403bfd7a93a3001ef22ef02e3f"));
        assertThat(response.bytes().substring(0, 16)).isEqualTo(fromHex("68cd0ab851e51c96aabc927bebef6a1c"));
        assertThat(response.baseKey()).isEqualTo(fromHex("8de40ccadbc14a82f15cb0ad0de95ca3"));
        assertThat(new Primitives.Rc4(response.baseKey()).apply(SESSION_KEY))
                .isEqualTo(fromHex("c5dad2544fc9799094ce1ce90bc9d03e"));
    }

    @Test
    void aSealedTextIsThatOfTheSpecification() {
        assertThat(NtlmSealing.toHost(SESSION_KEY).seal(Primitives.utf16("Plaintext")))
                .isEqualTo(fromHex("010000007fb38ec5c55d497600000000" + "54e50165bf1936dc996020c1811b0f06fb5f"));
    }

    @Test
    void aSharpSInANameIsNotExpanded() {
        assertThat(NtlmResponse.key(new WindowsAccount("", "weiß"), "x"))
                .isEqualTo(NtlmResponse.key(new WindowsAccount("", "WEIß"), "x"))
                .isNotEqualTo(NtlmResponse.key(new WindowsAccount("", "WEISS"), "x"));
    }
}
