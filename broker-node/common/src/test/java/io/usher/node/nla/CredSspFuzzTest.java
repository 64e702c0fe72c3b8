package io.usher.node.nla;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.usher.node.testing.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The CredSSP messages of a host, which arrive in two parts. */
class CredSspFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() throws IOException {
        ByteString some = Primitives.zeros(32);
        return List.of(
                FakeNlaHost.challenge(6, FakeNlaHost.CHALLENGE).toByteArray(),
                new TsRequest(5, ByteString.EMPTY, some, some, some).encode().toByteArray(),
                FakeNlaHost.error(0).toByteArray());
    }

    @Override
    protected boolean accepts(byte[] input) {
        HostMessages messages = new HostMessages();
        ByteString bytes = ByteString.copyFrom(input);
        try {
            var _ = messages.add(bytes.substring(0, input.length / 2));
            Optional<TsRequest> message = messages.add(bytes.substring(input.length / 2));
            if (message.isPresent()) {
                assertThat(TsRequest.parse(message.get().encode())).isEqualTo(message.get());
            }
            return message.isPresent();
        } catch (NlaException refused) {
            return false;
        }
    }
}
