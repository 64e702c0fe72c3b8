package io.usher.node.replication.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.usher.core.model.LogPosition;
import io.usher.proto.internal.v1.Position;
import java.io.IOException;

/** Writes log positions. By hand, since every command and row has several. */
final class PositionCodec extends ValueCodec {

    private static final int INDEX = Position.INDEX_FIELD_NUMBER << 3;
    private static final int ORDINAL = Position.ORDINAL_FIELD_NUMBER << 3;

    PositionCodec() {
        super(WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    @Override
    boolean write(Object value, boolean zeroToo, ReverseWriter out) {
        LogPosition position = (LogPosition) value;
        int before = out.size();
        if (position.ordinal() != 0) {
            out.writeVarint(position.ordinal());
            out.writeVarint(ORDINAL);
        }
        if (position.index() != 0) {
            out.writeVarint(position.index());
            out.writeVarint(INDEX);
        }
        out.writeVarint(out.size() - before);
        return true;
    }

    @Override
    Object read(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        long index = 0;
        int ordinal = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == INDEX) {
                index = in.readInt64();
            } else if (tag == ORDINAL) {
                ordinal = in.readInt32();
            } else {
                throw MessageCodec.unknownField(tag, "Position");
            }
        }
        in.popLimit(outer);
        return new LogPosition(index, ordinal);
    }

    @Override
    Object zero() {
        return new LogPosition(0, 0);
    }
}
