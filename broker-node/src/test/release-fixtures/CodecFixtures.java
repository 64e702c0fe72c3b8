package io.usher.node.replication.codec;

import io.usher.core.Broker;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.command.Refusal;
import io.usher.core.history.DomainHistory;
import io.usher.core.history.HistoryGenerator;
import io.usher.core.history.RollingHistory;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.power.CloneHistory;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.core.state.digest.StateDigest;
import io.usher.core.transcript.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;

/** Writes the files of {@code PreviousReleaseTest} into the folder that its argument names. */
final class CodecFixtures {

    private static final int HISTORIES = 12;
    private static final int ROLLING_HISTORIES = 3;
    private static final int DOMAIN_HISTORIES = 4;
    private static final int CLONE_HISTORIES = 4;
    private static final int CLONE_STEPS = 6_000;
    private static final int MAX_SEED = 500;
    private static final int STEPS = 600;
    private static final int STEPS_PER_DIGEST = 25;

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        StateImage image = ModelSamples.image();
        Files.writeString(folder.resolve("snapshot.hex"), wrapped(snapshot(image)));
        Files.writeString(folder.resolve("digests.txt"), "# Of the snapshot.\n" + StateDigest.of(image) + "\n");

        List<Proposal> proposals = Samples.commands().stream()
                .map(command -> new Proposal(
                        Optional.of(new RequestId("request-1")), command, Optional.of(AuditSamples.ORIGIN)))
                .toList();
        Files.writeString(folder.resolve("entry.hex"), wrapped(entry(proposals, new LogTime(1_700_000_000_000L))));

        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("histories.gz")))) {
            out.write(histories().getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String histories() {
        StringBuilder text = new StringBuilder();
        Set<Class<?>> missing = new HashSet<>(List.of(Command.class.getPermittedSubclasses()));
        for (int seed = 1; seed <= HISTORIES || !missing.isEmpty(); seed++) {
            if (seed > MAX_SEED) {
                throw new IllegalStateException("no history accepts " + missing);
            }
            Set<Class<?>> accepted = new HashSet<>();
            String history = history(
                    "usual-" + seed,
                    seed <= ROLLING_HISTORIES ? RollingHistory.of(seed) : new HistoryGenerator(seed)::next,
                    accepted);
            if (missing.removeAll(accepted) || seed <= HISTORIES) {
                text.append(history);
            }
        }
        for (int seed = 1; seed <= DOMAIN_HISTORIES; seed++) {
            text.append(history("domains-" + seed, DomainHistory.of(seed), new HashSet<>()));
        }
        for (int seed = 1; seed <= CLONE_HISTORIES; seed++) {
            text.append("history clones-" + seed + "\n");
            CloneHistory.run(seed, CLONE_STEPS, new Recorder(text));
        }
        return text.toString();
    }

    /** Writes down a history that runs by itself. A restore becomes a line {@code snapshot HEX}. */
    private static final class Recorder implements BiConsumer<Broker, Step> {
        private final StringBuilder text;
        private Broker last;
        private int count;

        Recorder(StringBuilder text) {
            this.text = text;
        }

        @Override
        public void accept(Broker broker, Step next) {
            if (last != null && broker != last) {
                text.append("snapshot " + snapshot(broker.image()) + "\n");
            }
            last = broker;
            if (++count % STEPS_PER_DIGEST == 0) {
                text.append("digest " + StateDigest.of(broker.image()) + "\n");
            }
            text.append(line(next, new Proposal(next.request(), next.command())));
        }
    }

    /** Lines {@code entry INDEX ORDINAL HEX} and {@code digest DIGEST}, of a site at the release's highest level. */
    private static String history(String name, Function<BrokerView, Step> generator, Set<Class<?>> accepted) {
        StringBuilder text = new StringBuilder("history " + name + "\n");
        Broker broker = Broker.empty();
        Command found = new FoundSite(new SiteId("site1"), "", SiteSettings.DEFAULTS, FeatureLevel.highest());
        for (int count = 1; count <= STEPS; count++) {
            Step step = generator.apply(broker.view());
            // The first step founds the site at the highest level, whatever the generator chose.
            Proposal proposal = new Proposal(step.request(), count == 1 ? found : step.command());
            CommandContext context = new CommandContext(step.position(), step.proposed(), proposal.request());
            if (!(broker.apply(context, proposal.command()).reply() instanceof Refusal)) {
                accepted.add(proposal.command().getClass());
            }
            text.append(line(step, proposal));
            if (count % STEPS_PER_DIGEST == 0) {
                text.append("digest " + StateDigest.of(broker.image()) + "\n");
            }
        }
        return text.toString();
    }

    private static String line(Step step, Proposal proposal) {
        LogPosition position = step.position();
        return "entry %d %d %s\n"
                .formatted(position.index(), position.ordinal(), entry(List.of(proposal), step.proposed()));
    }

    private static String snapshot(StateImage image) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            SnapshotCodec.write(bytes, image.site().orElseThrow().id(), image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    private static String entry(List<Proposal> proposals, LogTime time) {
        byte[] commands = LogEntryCodec.join(proposals.stream().map(CommandCodec::encode).toList());
        return HexFormat.of().formatHex(commands)
                + HexFormat.of().formatHex(LogEntryCodec.stamp(time, FeatureLevel.highest()));
    }

    private static String wrapped(String hex) {
        return hex.replaceAll("(.{1,120})", "$1\n");
    }
}
