package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For random settings that the API accepts: applying their export changes nothing, and gives another site the same.
 * {@code -Dusher.settings.seeds=N} tries more sites.
 */
class SettingsRoundTripTest {

    @TempDir
    private Path folder;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("usher.settings.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anExportChangesNothingAndRecreatesTheSettings(long seed) throws IOException {
        try (SampleBroker first = new SampleBroker();
                SampleBroker second = new SampleBroker()) {
            fill(first, seed);
            List<String> formats = seed % 2 == 0 ? List.of("yaml", "json") : List.of("json", "yaml");
            Path file = folder.resolve("site");
            for (String format : formats) {
                Files.writeString(file, usher(first, seed, "export", "-o", format));

                assertThat(usher(first, seed, "apply", "-f", file.toString(), "--prune"))
                        .as("seed %d as %s", seed, format)
                        .startsWith("Nothing to change");
            }
            usher(second, seed, "apply", "-f", file.toString(), "--yes");

            assertThat(settings(second)).as("seed %d", seed).isEqualTo(settings(first));
        }
    }

    @Test
    void everyWritableFieldIsExportedAndCopiedOrListedInTheManual() throws Exception {
        try (SampleBroker first = new SampleBroker();
                SampleBroker applied = new SampleBroker();
                SampleBroker copied = new SampleBroker()) {
            Set<String> changed = fill(first, 0);

            Path file = Files.writeString(folder.resolve("site"), usher(first, 0, "export"));
            usher(applied, 0, "apply", "-f", file.toString(), "--yes");
            // A copy weakens nothing, so it begins at the weakest.
            usher(
                    copied,
                    0,
                    ("site config set --yes security.host-account-roles=true security.sign-in-lifetime=30d"
                                    + " security.access-record-retention=1")
                            .split(" "));
            usher(copied, 0, "site", "copy-settings", "--from", first.address(), "--yes");

            assertThat(settings(applied)).isEqualTo(settings(first));
            assertThat(copiedSettings(copied)).isEqualTo(copiedSettings(first));
            assertThat(copied.view().securitySettings().portalUrl()).isEmpty();
            Set<String> omitted = WritableFields.omittedByTheManual();
            assertThat(WritableFields.all().stream().filter(field -> !changed.contains(field)))
                    .as("fields that no round trip has shown; export them, or list them in settings-files.md")
                    .allMatch(field -> omitted.contains(field) || omitted.contains(field.replaceFirst("\\..*", "")));
        }
    }

    private static Set<String> fill(SampleBroker broker, long seed) {
        try (RandomSite site = new RandomSite(broker, new RandomSettings(seed))) {
            site.fill();
            return site.changed();
        }
    }

    private static String usher(SampleBroker broker, long seed, String... arguments) {
        Run run = Run.in(Map.of("USHER_SERVER", broker.address()), arguments);
        // Random pools may have a minimum of running hosts without auto-power.
        assertThat(run.err().lines())
                .as("seed %d", seed)
                .allMatch(line ->
                        line.matches("warning: .* have no effect without auto-power; .*|Not included: .*|.*windows.*"
                                + "|(warning|note): this change .*"));
        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        return run.out();
    }

    /** As the core has them, so that no part of the export is trusted. */
    private static List<String> settings(SampleBroker broker) {
        var view = broker.view();
        return Stream.of(
                        copiedSettings(broker).stream(),
                        view.site().stream()
                                .map(site -> site.displayName()
                                        + site.securitySettings().portalUrl()),
                        view.hosts().stream().map(one -> one.id() + " " + one.pool() + one.settings()))
                .flatMap(lines -> lines)
                .toList();
    }

    private static List<String> copiedSettings(SampleBroker broker) {
        var view = broker.view();
        return Stream.of(
                        view.site().stream()
                                .map(site -> "" + site.settings() + site.branding()
                                        + view.config().entries()),
                        Stream.of(view.securitySettings().toString().replaceFirst("portalUrl=[^,]*", "")),
                        view.folders().stream().map(one -> one.id() + " " + one.settings()),
                        view.pools().stream().map(one -> one.id() + " " + one.description() + one.settings()),
                        view.resources().stream().map(one -> one.id() + " " + one.kind() + one.settings()),
                        view.schedules().stream().map(one -> one.id() + " " + one.settings()),
                        view.notifications().rules().stream().map(one -> one.id() + " " + one.condition()),
                        view.roles().grants().stream().map(one -> one.identity() + " " + one.role()))
                .flatMap(lines -> lines)
                .toList();
    }
}
