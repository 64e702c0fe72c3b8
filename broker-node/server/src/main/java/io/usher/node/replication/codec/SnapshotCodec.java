package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import io.usher.node.replication.codec.SnapshotTables.Row;
import io.usher.proto.internal.v1.Position;
import io.usher.proto.internal.v1.SnapshotChunk;
import io.usher.proto.internal.v1.SnapshotHeader;
import io.usher.proto.internal.v1.SnapshotRecord;
import io.usher.proto.internal.v1.SnapshotTrailer;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Writes snapshots as a stream, with memory for one chunk, whatever the size of the state. {@link SnapshotReader} reads
 * them.
 */
public final class SnapshotCodec {

    /** Version of the format that this version writes, and the only one that it reads. */
    static final int FORMAT_VERSION = 1;

    /** Large enough to make the cost of lengths and tags negligible, small enough to hold many chunks at once. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final DigestOutputStream out;
    private final List<Row> chunk = new ArrayList<>();

    /** Of the content of the rows. */
    private int chunkBytes;

    private long rows;

    private SnapshotCodec(OutputStream out) {
        this.out = new DigestOutputStream(out, Sha256.create());
    }

    /** Writes a snapshot. Does not close the stream. */
    public static void write(OutputStream out, SiteId site, StateImage image) throws IOException {
        new SnapshotCodec(out).write(site, image);
    }

    private void write(SiteId site, StateImage image) throws IOException {
        record(SnapshotRecord.newBuilder().setHeader(header(site, image)));
        for (SnapshotTables.Table<?> table : SnapshotTables.ALL) {
            write(table, image);
        }
        flushChunk();
        MessageDigest digest = out.getMessageDigest();
        record(SnapshotRecord.newBuilder()
                .setTrailer(SnapshotTrailer.newBuilder()
                        .setSha256(ByteString.copyFrom(digest.digest()))
                        .setRows(rows)));
    }

    private static SnapshotHeader.Builder header(SiteId site, StateImage image) {
        return SnapshotHeader.newBuilder()
                .setFormatVersion(FORMAT_VERSION)
                .setSite(site.value())
                .setApplied(Position.newBuilder()
                        .setIndex(image.applied().index())
                        .setOrdinal(image.applied().ordinal()))
                .setNowMillis(image.now().epochMillis())
                .setAnswersDroppedEarly(image.answersDroppedEarly())
                .setAuditForgottenCount(image.security().forgotten().count())
                .setAuditForgottenRevision(image.security().forgotten().revision())
                .setFeatureLevel(image.site()
                        .map(Site::featureLevel)
                        .map(FeatureLevelCodec::encode)
                        .orElse(0));
    }

    private <T> void write(SnapshotTables.Table<T> table, StateImage image) throws IOException {
        for (T row : table.rows.apply(image)) {
            Row encoded = table.encode(row);
            chunk.add(encoded);
            CodedInputStream written = encoded.bytes().newCodedInput();
            written.readTag();
            chunkBytes += written.readRawVarint32();
            rows++;
            if (chunkBytes >= CHUNK_BYTES) {
                flushChunk();
            }
        }
    }

    /** Writes what {@link SnapshotChunk} says: rows in order of field number. */
    private void flushChunk() throws IOException {
        if (chunkBytes > 0) {
            chunk.sort(Comparator.comparingInt(Row::field));
            int size = chunk.stream().mapToInt(row -> row.bytes().size()).sum();
            int number = SnapshotRecord.CHUNK_FIELD_NUMBER;
            CodedOutputStream record = CodedOutputStream.newInstance(out);
            record.writeUInt32NoTag(
                    CodedOutputStream.computeTagSize(number) + CodedOutputStream.computeUInt32SizeNoTag(size) + size);
            record.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            record.writeUInt32NoTag(size);
            record.flush();
            for (Row row : chunk) {
                row.bytes().writeTo(out);
            }
            chunk.clear();
            chunkBytes = 0;
        }
    }

    private void record(SnapshotRecord.Builder record) throws IOException {
        record.build().writeDelimitedTo(out);
    }
}
