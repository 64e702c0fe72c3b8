package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.CommandContext;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.StateImage;
import io.usher.core.state.digest.StateDigest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bytes that earlier releases wrote, and the digests of the states in them: from each a snapshot with a row of every
 * kind, from 0.1.0 a log with a random history, from the later ones an entry with every command. Never written anew.
 */
class PreviousReleaseTest {

    @ParameterizedTest
    @CsvSource({
        "release-0.1.0, 1",
        "release-513e58f, 2",
        "release-6e275b98, 3",
        "release-6f825482, 4",
        "release-f76a8454, 5",
        "release-e6b79fcb, 6"
    })
    void readsItsSnapshotAsTheSameStateAndWritesTheSameBytes(String release, int level) throws IOException {
        byte[] snapshot = bytes(release + "/snapshot.hex");
        StateImage image = image(snapshot);

        assertThat(StateDigest.of(image))
                .isEqualTo(lines(release + "/digests.txt").get(0));
        assertThat(image.site().orElseThrow().featureLevel()).isEqualTo(new FeatureLevel(level));
        ByteArrayOutputStream again = new ByteArrayOutputStream();
        SnapshotCodec.write(again, image.site().orElseThrow().id(), image);
        assertThat(again.toByteArray()).isEqualTo(snapshot);
    }

    @ParameterizedTest
    @CsvSource({
        "release-513e58f, 2",
        "release-6e275b98, 3",
        "release-6f825482, 4",
        "release-f76a8454, 5",
        "release-e6b79fcb, 6"
    })
    void writesItsCommandsWithTheSameBytes(String release, int level) throws IOException {
        byte[] written = bytes(release + "/entry.hex");
        LogEntryCodec.Entry entry = LogEntryCodec.decode(ByteBuffer.wrap(written));

        ByteArrayOutputStream again = new ByteArrayOutputStream();
        again.write(LogEntryCodec.join(
                entry.proposals().stream().map(CommandCodec::encode).toList()));
        again.write(LogEntryCodec.stamp(entry.time(), new FeatureLevel(level)));
        assertThat(again.toByteArray()).isEqualTo(written);
    }

    @Test
    void carriesItsLogOutToTheSameState() throws IOException {
        Broker broker = Broker.empty();
        long index = 0;
        for (String line : lines("release-0.1.0/log.hex")) {
            LogEntryCodec.Entry entry =
                    LogEntryCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(line)));
            index++;
            int ordinal = 0;
            for (Proposal proposal : entry.proposals()) {
                broker.apply(
                        new CommandContext(
                                new LogPosition(index, ordinal++), entry.time(), proposal.request(), proposal.origin()),
                        proposal.command());
            }
        }

        assertThat(StateDigest.of(broker.image()))
                .isEqualTo(lines("release-0.1.0/digests.txt").get(1));
    }

    private static StateImage image(byte[] snapshot) throws IOException {
        return SnapshotReader.readOfAnySite(new ByteArrayInputStream(snapshot)).image();
    }

    private static byte[] bytes(String name) throws IOException {
        return HexFormat.of().parseHex(String.join("", lines(name)));
    }

    private static List<String> lines(String name) throws IOException {
        try (InputStream in = PreviousReleaseTest.class.getResourceAsStream(name)) {
            String text = new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
            return text.lines().filter(line -> !line.startsWith("#")).toList();
        }
    }
}
