package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.usher.core.command.Command;
import io.usher.core.command.CreatePool;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.LogPosition;
import io.usher.core.model.RequestId;
import io.usher.core.model.StoredNames;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.host.PartialInventory;
import io.usher.core.model.pool.CounterWeights;
import io.usher.core.model.pool.Counters;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.session.SessionId;
import io.usher.proto.internal.v1.CountersRecord;
import io.usher.proto.internal.v1.CreatePoolCommand;
import io.usher.proto.internal.v1.Envelope;
import io.usher.proto.internal.v1.ExpireLeasesCommand;
import io.usher.proto.internal.v1.PoolSettingsRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CommandCodecTest {

    private static final Optional<RequestId> REQUEST = Optional.of(new RequestId("request-1"));

    private static final Path GOLDEN = Path.of("src/test/resources/io/usher/node/replication/codec/commands.hex");

    /** {@code -Dusher.transcripts=rewrite} adds the bytes of new commands, and never changes those of others. */
    @BeforeAll
    static void addNewCommands() throws IOException {
        if (System.getProperty("usher.transcripts", "compare").equals("rewrite")) {
            Map<String, String> added = encodedSamples();
            added.keySet().removeAll(golden().keySet());
            List<String> lines = added.entrySet().stream()
                    .map(entry -> entry.getKey() + " " + entry.getValue())
                    .toList();
            Files.write(GOLDEN, lines, StandardOpenOption.APPEND);
        }
    }

    static List<Command> commands() {
        return Samples.commands();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void readsWhatItWrote(Command command) {
        Proposal proposal = new Proposal(REQUEST, command);
        assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
        Proposal named = new Proposal(REQUEST, command, Optional.of(AuditSamples.ORIGIN));
        assertThat(CommandCodec.decode(CommandCodec.encode(named))).isEqualTo(named);
        Proposal nameless = new Proposal(Optional.empty(), command);
        assertThat(CommandCodec.decode(CommandCodec.encode(nameless))).isEqualTo(nameless);
    }

    /** The samples keep the bytes of level 5. */
    @Test
    void readsTheFieldsOfLevelSixBack() {
        for (Command command : List.of(
                new SetSharedAddress("10.0.0.100", 7, true),
                new UpdateSiteConfig(Optional.empty(), List.of(), 7, List.of(SignInMethod.DIRECTORY)))) {
            readsWhatItWrote(command);
        }
    }

    @Test
    void readsTheHealthOfAnInventoryBackEvenIfItIsEmpty() {
        var inventory =
                new ReportInventory(ModelSamples.HOST.id(), Samples.INCARNATION, 1, LogPosition.NONE, List.of());
        for (HealthReport health : List.of(HealthSamples.REPORT, new HealthReport(List.of(), List.of()))) {
            Proposal proposal = new Proposal(REQUEST, inventory.with(health));
            assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
        }
    }

    /** Read as a full one, it would end every session of the host. */
    @Test
    void readsAPartialInventoryBackEvenIfNothingIsGone() {
        var inventory =
                new ReportInventory(ModelSamples.HOST.id(), Samples.INCARNATION, 1, LogPosition.NONE, List.of());
        for (List<SessionId> gone : List.of(List.of(Samples.SESSION), List.<SessionId>of())) {
            Proposal proposal = new Proposal(REQUEST, inventory.with(new PartialInventory(gone)));

            assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
        }
    }

    @Test
    void keepsWhatCommandsSayAboutTheFilesOnAHost() {
        for (Command command : PowerSamples.WITH_FILES) {
            Proposal proposal = new Proposal(REQUEST, command);
            assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
        }
    }

    @Test
    void hasASampleOfEveryCommand() {
        Set<Class<?>> sampled =
                Samples.commands().stream().map(Object::getClass).collect(Collectors.toSet());
        assertThat(sampled).containsExactlyInAnyOrder(Command.class.getPermittedSubclasses());
    }

    /** Whoever changes the format on purpose takes the new lines over, and thinks of the logs that are out there. */
    @Test
    void writesTheBytesThatAreInTheLogsAlready() {
        assertThat(encodedSamples()).isEqualTo(golden());
    }

    private static Map<String, String> encodedSamples() {
        Map<String, String> written = new TreeMap<>();
        for (Command command : Samples.commands()) {
            byte[] bytes = CommandCodec.encode(new Proposal(REQUEST, command)).toByteArray();
            written.put(StoredNames.of(command.getClass()), HexFormat.of().formatHex(bytes));
        }
        return written;
    }

    @Test
    void readsTheBytesThatAreInTheLogsAlready() {
        for (Command command : Samples.commands()) {
            String hex = golden().getOrDefault(StoredNames.of(command.getClass()), "");
            ByteString bytes = ByteString.copyFrom(HexFormat.of().parseHex(hex));
            assertThat(CommandCodec.decode(bytes)).isEqualTo(new Proposal(REQUEST, command));
        }
    }

    private static Map<String, String> golden() {
        try (Stream<String> lines = Files.lines(GOLDEN)) {
            return lines.filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (a, b) -> a, TreeMap::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void readsCountersThatWereWrittenWithoutWeightsAsEqual() throws InvalidProtocolBufferException {
        CreatePool create = new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS);
        PoolSettingsRecord settings =
                Envelope.parseFrom(CommandCodec.encode(new Proposal(REQUEST, create)))
                        .getCreatePool()
                        .getSettings()
                        .toBuilder()
                        .setCounters(CountersRecord.newBuilder().setCpu(true))
                        .build();
        ByteString old = Envelope.newBuilder()
                .setCreatePool(CreatePoolCommand.newBuilder().setId("office").setSettings(settings))
                .build()
                .toByteString();

        assertThat(CommandCodec.decode(old).command())
                .isInstanceOfSatisfying(
                        CreatePool.class,
                        pool -> assertThat(pool.settings().counters())
                                .isEqualTo(new Counters(false, false, true, CounterWeights.EQUAL)));
    }

    @Test
    void refusesACommandOfANewerVersion() {
        ByteString newer = Envelope.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                90,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.EMPTY)
                                        .build())
                        .build())
                .build()
                .toByteString();
        assertThatThrownBy(() -> CommandCodec.decode(newer))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("does not know");
    }

    @Test
    void refusesAValueOutOfRange() {
        ByteString wrong = Envelope.newBuilder()
                .setExpireLeases(ExpireLeasesCommand.newBuilder().setLimit(-1))
                .build()
                .toByteString();
        assertThatThrownBy(() -> CommandCodec.decode(wrong)).isInstanceOf(FormatException.class);
    }

    @Test
    void refusesBytesThatAreNoEnvelope() {
        assertThatThrownBy(() -> CommandCodec.decode(ByteString.copyFrom(new byte[] {10, 99, 1})))
                .isInstanceOf(FormatException.class);
    }
}
