package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.usher.core.Broker;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.digest.StateDigest;
import io.usher.node.testing.SourceTree;
import io.usher.proto.internal.v1.Envelope;
import io.usher.proto.internal.v1.LogEntry;
import io.usher.proto.internal.v1.SnapshotRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A released feature level is frozen. Brokers of that release and of this build share a log at that level, so every new
 * command, field or decision needs a higher one. If a test here fails, never write its fixture again.
 */
class FrozenLevelTest {

    /** The release whose brokers may share a log with this build. Only its protos are kept. */
    private static final Release LAST = new Release("e6b79fcb", new FeatureLevel(6), 1_044);

    static List<Release> releases() {
        return List.of(
                new Release("6e275b98", new FeatureLevel(3), 288),
                new Release("6f825482", new FeatureLevel(4), 360),
                new Release("f76a8454", new FeatureLevel(5), 336),
                LAST);
    }

    /** @param digests how many its histories have */
    record Release(String commit, FeatureLevel level, int digests) {}

    /** Unlike the other tests, this one also finds a field that no sample or history sets. */
    @Test
    void newContentOfLogsAndSnapshotsComesWithANewLevel() throws Exception {
        Set<String> added = new TreeSet<>();
        for (Descriptor root : List.of(LogEntry.getDescriptor(), SnapshotRecord.getDescriptor())) {
            collectAdded(root, released(root), new HashSet<>(), added);
        }

        assertThat(FeatureLevel.highest())
                .as("the highest feature level, with %s added since release %s", added, LAST.commit())
                .isGreaterThanOrEqualTo(new FeatureLevel(LAST.level().value() + (added.isEmpty() ? 0 : 1)));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void randomHistoriesLeadToTheSameStatesAsInTheRelease(Release release) throws IOException {
        Broker broker = Broker.empty();
        String history = "";
        int compared = 0;
        for (String line : histories(release)) {
            String[] fields = line.split(" ", -1);
            switch (fields[0]) {
                case "history" -> {
                    broker = Broker.empty();
                    history = line;
                }
                case "snapshot" -> broker = restored(fields[1]);
                case "entry" -> apply(broker, fields);
                case "digest" -> {
                    assertThat(broker.view().featureLevel()).isEqualTo(release.level());
                    assertThat(StateDigest.of(broker.image()))
                            .as("%s, up to %s", history, broker.image().applied())
                            .isEqualTo(fields[1]);
                    compared++;
                }
                default -> throw new AssertionError("unexpected line: " + line);
            }
        }
        assertThat(compared).as("digests compared").isEqualTo(release.digests());
    }

    @Test
    void theLastReleaseCanReadEveryCommandThatItsLevelAllows() throws Exception {
        Descriptor released = released(Envelope.getDescriptor());
        List<Command> allowed = Samples.commands().stream()
                // Only a new site is founded, at the level of its own brokers.
                .filter(command ->
                        !(command instanceof FoundSite) && LAST.level().covers(command.needs()))
                .toList();

        assertThat(allowed).isNotEmpty();
        for (Command command : allowed) {
            Message read =
                    DynamicMessage.parseFrom(released, CommandCodec.encode(new Proposal(Optional.empty(), command)));
            assertThat(unknownIn(read))
                    .as("what the release cannot read, although needs() allows it at its level, in %s", command)
                    .isEmpty();
        }
    }

    private static Broker restored(String snapshot) throws IOException {
        InputStream bytes = new ByteArrayInputStream(HexFormat.of().parseHex(snapshot));
        return Broker.restore(SnapshotReader.readOfAnySite(bytes).image());
    }

    /** Applies a line {@code entry INDEX ORDINAL HEX}. */
    private static void apply(Broker broker, String[] fields) {
        LogPosition position = new LogPosition(Long.parseLong(fields[1]), Integer.parseInt(fields[2]));
        LogEntryCodec.Entry entry =
                LogEntryCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(fields[3])));
        Proposal proposal = entry.proposals().get(0);
        broker.apply(new CommandContext(position, entry.time(), proposal.request()), proposal.command());
    }

    private static List<String> histories(Release release) throws IOException {
        String name = "release-" + release.commit() + "/histories.gz";
        try (InputStream file = Objects.requireNonNull(FrozenLevelTest.class.getResourceAsStream(name), name);
                InputStream text = new GZIPInputStream(file)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    private static Descriptor released(Descriptor message) throws IOException, DescriptorValidationException {
        Path protos = SourceTree.resolve("proto/released/" + LAST.commit() + ".binpb");
        Map<String, FileDescriptor> files = new HashMap<>();
        // An image lists each file after those that it imports.
        for (FileDescriptorProto file :
                FileDescriptorSet.parseFrom(Files.readAllBytes(protos)).getFileList()) {
            FileDescriptor[] imports =
                    file.getDependencyList().stream().map(files::get).toArray(FileDescriptor[]::new);
            files.put(file.getName(), FileDescriptor.buildFrom(file, imports));
        }
        return Objects.requireNonNull(files.get(message.getFile().getName())).findMessageTypeByName(message.getName());
    }

    /** Compares by number, because internal names may change. */
    private static void collectAdded(Descriptor present, Descriptor released, Set<Descriptor> seen, Set<String> added) {
        if (!seen.add(present)) {
            return;
        }
        for (FieldDescriptor field : present.getFields()) {
            FieldDescriptor old = released.findFieldByNumber(field.getNumber());
            if (old == null || old.getType() != field.getType()) {
                added.add(field.getFullName());
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                collectAdded(field.getMessageType(), old.getMessageType(), seen, added);
            } else if (field.getType() == FieldDescriptor.Type.ENUM) {
                field.getEnumType().getValues().stream()
                        .filter(value -> old.getEnumType().findValueByNumber(value.getNumber()) == null)
                        .forEach(value -> added.add(value.getFullName()));
            }
        }
    }

    /** The fields and enum values, at any depth, that the descriptor of a value lacks. */
    private static Stream<String> unknownIn(Object value) {
        if (value instanceof List<?> values) {
            return values.stream().flatMap(FrozenLevelTest::unknownIn);
        }
        if (value instanceof EnumValueDescriptor constant
                && constant.getType().findValueByNumber(constant.getNumber()) == null) {
            return Stream.of(constant.getType().getName() + " value " + constant.getNumber());
        }
        if (value instanceof Message message) {
            return Stream.concat(
                    message.getUnknownFields().asMap().keySet().stream()
                            .map(number -> message.getDescriptorForType().getName() + " field " + number),
                    message.getAllFields().values().stream().flatMap(FrozenLevelTest::unknownIn));
        }
        return Stream.empty();
    }
}
