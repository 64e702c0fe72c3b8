package io.usher.node.nla;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.usher.node.testing.FuzzTarget;
import java.util.List;

/** A host's NTLM challenge, and the same bytes as a sealed message. */
class NtlmFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return List.of(FakeNlaHost.CHALLENGE.toByteArray());
    }

    @Override
    protected boolean accepts(byte[] input) {
        Ntlm client = new Ntlm(new WindowsAccount("Domain", "User"), "Password", "TERMSRV/h1");
        ByteString bytes = ByteString.copyFrom(input);
        try {
            assertThat(NtlmChallenge.parse(bytes).name(NtlmChallenge.DNS_COMPUTER_NAME))
                    .doesNotContain("\n");
            assertThat(client.nextToken(bytes).size()).isLessThan(1 << 16);
        } catch (NlaException refused) {
            return false;
        }
        assertThatThrownBy(() -> client.unseal(bytes)).isInstanceOf(NlaException.class);
        return true;
    }
}
