package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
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
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Feature level 3 is what commit 6e275b98 does. Brokers of that release and of this build share a log at that level, so
 * every new command, field or decision needs a higher one. If a test here fails, never write its fixture again.
 */
class FrozenLevelTest {

    private static final FeatureLevel FROZEN = new FeatureLevel(3);
    private static final Path PROTOS = SourceTree.resolve("proto/released/6e275b98.binpb");

    @Test
    void randomHistoriesLeadToTheSameStatesAsInTheRelease() throws IOException {
        Broker broker = Broker.empty();
        String history = "";
        int compared = 0;
        for (String line : histories()) {
            String[] fields = line.split(" ", -1);
            switch (fields[0]) {
                case "history" -> {
                    broker = Broker.empty();
                    history = line;
                }
                case "entry" -> apply(broker, fields);
                case "digest" -> {
                    assertThat(broker.view().featureLevel()).isEqualTo(FROZEN);
                    assertThat(StateDigest.of(broker.image()))
                            .as("%s, up to %s", history, broker.image().applied())
                            .isEqualTo(fields[1]);
                    compared++;
                }
                default -> throw new AssertionError("unexpected line: " + line);
            }
        }
        assertThat(compared).as("digests compared").isEqualTo(288);
    }

    @Test
    void theReleaseCanReadEveryCommandThatItsLevelAllows() throws Exception {
        Descriptor released = releasedEnvelope();
        List<Command> allowed = Samples.commands().stream()
                // Only a new site is founded, at the level of its own brokers.
                .filter(command -> !(command instanceof FoundSite) && FROZEN.covers(command.needs()))
                .toList();

        assertThat(allowed).isNotEmpty();
        for (Command command : allowed) {
            Message read =
                    DynamicMessage.parseFrom(released, CommandCodec.encode(new Proposal(Optional.empty(), command)));
            assertThat(unknownIn(read))
                    .as("what the release cannot read, although needs() allows it at level 3, in %s", command)
                    .isEmpty();
        }
    }

    /** Applies a line {@code entry INDEX ORDINAL HEX}. */
    private static void apply(Broker broker, String[] fields) {
        LogPosition position = new LogPosition(Long.parseLong(fields[1]), Integer.parseInt(fields[2]));
        LogEntryCodec.Entry entry =
                LogEntryCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(fields[3])));
        Proposal proposal = entry.proposals().get(0);
        broker.apply(new CommandContext(position, entry.time(), proposal.request()), proposal.command());
    }

    private static List<String> histories() throws IOException {
        String name = "release-6e275b98/histories.gz";
        try (InputStream file = Objects.requireNonNull(FrozenLevelTest.class.getResourceAsStream(name), name);
                InputStream text = new GZIPInputStream(file)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    private static Descriptor releasedEnvelope() throws IOException, DescriptorValidationException {
        Map<String, FileDescriptor> files = new HashMap<>();
        // An image lists each file after those that it imports.
        for (FileDescriptorProto file :
                FileDescriptorSet.parseFrom(Files.readAllBytes(PROTOS)).getFileList()) {
            FileDescriptor[] imports =
                    file.getDependencyList().stream().map(files::get).toArray(FileDescriptor[]::new);
            files.put(file.getName(), FileDescriptor.buildFrom(file, imports));
        }
        Descriptor envelope = Envelope.getDescriptor();
        return Objects.requireNonNull(files.get(envelope.getFile().getName()))
                .findMessageTypeByName(envelope.getName());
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
