package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import io.usher.core.state.StateImageBuilder;
import io.usher.core.state.digest.StateDigest;
import io.usher.proto.internal.v1.BrokerRecord;
import io.usher.proto.internal.v1.SnapshotChunk;
import io.usher.proto.internal.v1.SnapshotRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {

    private static final SiteId SITE = new SiteId("main");

    @Test
    void readsBackEveryTable() throws IOException {
        StateImage read = read(bytes(ModelSamples.image()));
        assertThat(read).isEqualTo(ModelSamples.image());
        assertThat(StateDigest.of(read)).isEqualTo(StateDigest.of(ModelSamples.image()));
    }

    @Test
    void readsBackTheEmptyState() throws IOException {
        assertThat(read(bytes(StateImage.EMPTY))).isEqualTo(StateImage.EMPTY);
    }

    @Test
    void readsBackTablesThatFillManyChunks() throws IOException {
        StateImage many = new StateImageBuilder(ModelSamples.image())
                .sessions(Collections.nCopies(5000, ModelSamples.session()))
                .build();
        byte[] bytes = bytes(many);
        assertThat(bytes.length).isGreaterThan(2 * (256 << 10));
        assertThat(read(bytes)).isEqualTo(many);
    }

    @Test
    void noticesAFlippedBit() throws IOException {
        byte[] good = bytes(ModelSamples.image());
        for (int i : sampleOfOffsets(good.length)) {
            byte[] bad = good.clone();
            bad[i] = (byte) (bad[i] ^ 1 << (i % 8));
            assertDamaged(bad);
        }
    }

    @Test
    void refusesARowWithAPartThatItDoesNotKnow() throws IOException {
        SnapshotRecord header;
        try (ByteArrayInputStream in = new ByteArrayInputStream(bytes(ModelSamples.image()))) {
            header = SnapshotRecord.parseDelimitedFrom(in);
        }
        SnapshotRecord row = SnapshotRecord.newBuilder()
                .setChunk(SnapshotChunk.newBuilder()
                        .addBrokers(BrokerRecord.newBuilder()
                                .setId("b1")
                                .setUnknownFields(UnknownFieldSet.newBuilder()
                                        .addField(
                                                9_999,
                                                UnknownFieldSet.Field.newBuilder()
                                                        .addVarint(1)
                                                        .build())
                                        .build())))
                .build();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        header.writeDelimitedTo(out);
        row.writeDelimitedTo(out);

        assertThatThrownBy(() -> read(out.toByteArray()))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("at least as new as the newest broker of the site");
    }

    @Test
    void noticesThatTheEndIsMissing() throws IOException {
        byte[] good = bytes(ModelSamples.image());
        for (int length : sampleOfOffsets(good.length)) {
            assertDamaged(Arrays.copyOf(good, length));
        }
        assertDamaged(Arrays.copyOf(good, good.length + 1));
    }

    @Test
    void refusesTheSnapshotOfAnotherSite() throws IOException {
        byte[] bytes = bytes(ModelSamples.image());
        assertThatThrownBy(() -> SnapshotReader.read(new ByteArrayInputStream(bytes), new SiteId("other")))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("other");
    }

    /** All of the header and the trailer. Between them, a prime stride reaches every bit position. */
    private static int[] sampleOfOffsets(int length) {
        return IntStream.range(0, length)
                .filter(offset -> offset < 128 || offset >= length - 128 || offset % 17 == 0)
                .toArray();
    }

    private static void assertDamaged(byte[] bytes) {
        List.of(true, false)
                .forEach(build -> assertThatThrownBy(() -> {
                            if (build) {
                                read(bytes);
                            } else {
                                SnapshotReader.verify(new ByteArrayInputStream(bytes), SITE);
                            }
                        })
                        .isInstanceOf(FormatException.class));
    }

    private static byte[] bytes(StateImage image) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotCodec.write(out, SITE, image);
        return out.toByteArray();
    }

    private static StateImage read(byte[] bytes) throws IOException {
        return SnapshotReader.read(new ByteArrayInputStream(bytes), SITE);
    }
}
