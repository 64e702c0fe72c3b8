package io.usher.node.replication.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.usher.core.command.Command;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes a command within another one, in an envelope without request id and origin. The codec of envelopes is asked
 * for at the first use, since this one is a part of it.
 */
final class NestedCommandCodec extends ValueCodec {

    private final Supplier<MessageCodec> envelopes;

    NestedCommandCodec(Supplier<MessageCodec> envelopes) {
        super(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        this.envelopes = envelopes;
    }

    @Override
    boolean write(Object value, boolean zeroToo, ReverseWriter out) {
        return envelopes.get().write(new Proposal(Optional.empty(), (Command) value), zeroToo, out);
    }

    @Override
    Object read(CodedInputStream in) throws IOException {
        return ((Proposal) envelopes.get().read(in)).command();
    }

    @Override
    Object zero() {
        return ((Proposal) envelopes.get().zero()).command();
    }
}
