package io.usher.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.usher.core.Broker;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.state.StateImage;
import io.usher.node.api.backup.BackupStatuses;
import io.usher.node.condition.Condition;
import io.usher.node.config.Address;
import io.usher.node.http.BackupMetrics;
import io.usher.node.offline.OfflineBackups;
import io.usher.node.pki.Passphrase;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.proto.v1.BrokerStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scheduled backups on a real disk, with a clock that the test moves. */
class ScheduledBackupsTest implements ScheduledBackups.Source {

    private static final SiteId SITE = new SiteId("bremen");
    private static final long RESERVE = 256 << 10;

    @TempDir
    private Path root;

    private Instant now = Instant.parse("2026-03-27T12:00:00Z");
    private Optional<String> passphrase = Optional.of("correct horse battery staple");
    private int keep = 2;
    private Executor worker = Runnable::run;
    private Path directory = Path.of("");

    @Override
    public Optional<BackupSchedule> schedule() {
        return Optional.of(new BackupSchedule(LocalTime.of(2, 30), ZoneId.of("Europe/Berlin"), keep, passphrase));
    }

    @Override
    public StateImage image() {
        Broker broker = Broker.empty();
        broker.apply(
                new CommandContext(new LogPosition(1, 0), new LogTime(1), Optional.empty()),
                new FoundSite(SITE, "Bremen", SiteSettings.DEFAULTS));
        return broker.image();
    }

    @BeforeEach
    void setUpAMachine() throws IOException {
        directory = root.resolve("backups");
        write("var/lib/usher-tls/ca.key", "first");
        write("var/lib/usher-tls/brokers-ca.key", "first");
        write("var/lib/usher-gateway/client.key", "of the gateway");
        write("etc/usher/broker.yaml", "");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private ScheduledBackups startBroker(long reserve) {
        Address api = new Address("127.0.0.1", 7400);
        Optional<BrokerMachine> machine = SiteFiles.around(
                        root.resolve("var/lib/usher"), root.resolve("var/lib/usher-tls"))
                .map(files -> new BrokerMachine("m1", api, api, files));
        BackupWriter writer = new BackupWriter(
                new BackupDirectory(directory, SITE, "m1", reserve), BackupArchive.recordIn(root), machine, 1);
        ScheduledBackups backups = new ScheduledBackups(this, writer, () -> now, task -> worker.execute(task));
        backups.tick(schedule());
        return backups;
    }

    private void elapse(ScheduledBackups backups, Duration time) {
        for (long step = 0; step < time.toMinutes() / 30; step++) {
            now = now.plus(Duration.ofMinutes(30));
            backups.tick(schedule());
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString().replaceAll("^bremen_m1_2026|00Z|\\.backup$", ""))
                    .sorted()
                    .toList();
        }
    }

    private static Path latest(ScheduledBackups backups) {
        return backups.state().latest().orElseThrow().file();
    }

    @Test
    void backsUpAtOnceThenDailyEvenWhenTheClocksSkipTheTimeAndCatchesUp() throws IOException {
        ScheduledBackups backups = startBroker(0);
        assertThat(files()).containsExactly("0327T1200");
        assertThat(Files.getPosixFilePermissions(latest(backups)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        elapse(backups, Duration.ofDays(3));
        startBroker(0);
        assertThat(files()).containsExactly("0329T0130", "0330T0030");

        now = now.plus(Duration.ofDays(9));
        startBroker(0);
        assertThat(files()).containsExactly("0330T0030", "0408T1200");
    }

    @Test
    void deletesOnlyItsOwnFilesAndNoDailyBackupForAnExtraOne() throws IOException {
        List<String> others = List.of(
                "site-1.backup",
                "bremen_m2_20200101T000000Z_extra.backup",
                "bremen_m1_20200101T000000Z_extra.backup.keep",
                "bremen_m1_20209999T000000Z_extra.backup",
                "bremen_m1_20990101T000000Z.backup");
        for (String name : others) {
            write("backups/" + name, "");
        }
        List<String> expected = new ArrayList<>(files());
        write("backups/.bremen_m1_archive.part", "of a broker that was killed");
        ScheduledBackups backups = startBroker(0);

        for (String request : List.of("first", "second", "retried", "retried")) {
            now = now.plus(Duration.ofMinutes(1));
            backups.start(false, request);
        }

        expected.addAll(List.of("0327T1200", "0327T1202_extra", "0327T1203_extra"));
        assertThat(files()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void backsUpAgainAfterANewPassphraseANewKeyOrDamage() throws IOException {
        ScheduledBackups backups = startBroker(0);
        passphrase = Optional.of("another long passphrase");
        elapse(backups, Duration.ofHours(1));
        write("var/lib/usher-tls/ca.key", "rotated");
        elapse(backups, Duration.ofHours(1));
        assertThat(files()).containsExactly("0327T1200", "0327T1230_extra", "0327T1330_extra");

        Files.writeString(latest(backups), "damaged");

        SavedMachine saved = SavedMachine.in(
                        new BackupArchive(latest(startBroker(0))), new Passphrase(passphrase.orElseThrow()))
                .orElseThrow();
        assertThat(saved.files().stream().flatMap(file -> file.content().stream()))
                .extracting(ByteString::toStringUtf8)
                .contains("rotated")
                .doesNotContain("of the gateway");
    }

    @Test
    void aRequestDuringACheckIsNotLostAndCountsAsRunning() throws IOException {
        Queue<Runnable> tasks = new ArrayDeque<>();
        worker = tasks::add;
        ScheduledBackups backups = startBroker(0);
        backups.start(false, "");

        tasks.remove().run();
        assertThat(backups.state().isRunning()).isTrue();
        tasks.remove().run();

        assertThat(backups.state().isRunning()).isFalse();
        assertThat(files()).containsExactly("0327T1200", "0327T1200_extra");
    }

    @Test
    void aManuallyConfiguredBrokerSavesTheStateOnly() throws IOException {
        Files.delete(root.resolve("etc/usher/broker.yaml"));

        ScheduledBackups backups = startBroker(0);

        assertThat(backups.state().keys()).isEqualTo(BackupState.Keys.MANUALLY_CONFIGURED);
        assertThat(warnings(backups.state())).isEmpty();
        assertThat(OfflineBackups.inspect(latest(backups)).site()).isEqualTo("bremen");
    }

    @Test
    void aSiteThatHasSetNothingSavesItsStateDailyAndAsksForAPassphrase() throws IOException {
        passphrase = BackupSchedule.of(ConfigValues.NONE).orElseThrow().passphrase();
        ScheduledBackups backups = startBroker(0);
        elapse(backups, Duration.ofDays(3));

        assertThat(files()).containsExactly("0329T0130", "0330T0030");
        assertThat(OfflineBackups.inspect(latest(backups)).site()).isEqualTo("bremen");
        assertThat(new BackupArchive(latest(backups)).hasKeys()).isFalse();
        assertThat(warnings(backups.state())).contains("backups lack the site's keys");

        passphrase = Optional.of("correct horse battery staple");
        elapse(backups, Duration.ofHours(1));

        assertThat(new BackupArchive(latest(backups)).hasKeys()).isTrue();
        assertThat(warnings(backups.state())).isEmpty();
    }

    @Test
    void backupsWithoutAPassphraseDisplaceNoneOfAnEarlierSchedule() throws IOException {
        elapse(startBroker(0), Duration.ofDays(1));
        write("backups/bremen_m1_20260101T000000Z.backup", "the state alone, as 1.0.0 saved it");
        passphrase = Optional.empty();
        keep = 1;

        elapse(startBroker(0), Duration.ofDays(3));

        assertThat(files()).containsExactly("0101T0000", "0327T1200", "0328T0130", "0331T0030");
    }

    @Test
    void aClockThatIsYearsAheadCostsOneBackupAsAnyDayDoes() throws IOException {
        keep = 4;
        elapse(startBroker(0), Duration.ofDays(3));
        now = now.plus(Duration.ofDays(3_650));

        startBroker(0);

        assertThat(files()).hasSize(4).contains("0328T0130", "0329T0130", "0330T0030");
    }

    @Test
    void backupsGoIntoTheStorageDirectoryOnlyIfThereIsNoPlaceBesideIt() {
        assertThat(BackupDirectory.placeFor(root.resolve("data"))).isEqualTo(root.resolve("data-backups"));
        // Not writable for root either.
        Path confined = root.resolve("missing/data");
        assertThat(BackupDirectory.placeFor(confined)).isEqualTo(confined.resolve("backups"));
    }

    @Test
    void warnsOfOldMissingSingleAndIncompleteBackups() throws IOException {
        BackupState good = startBroker(0).state();
        BackupState none =
                new BackupState(true, false, List.of(), Optional.empty(), BackupState.Keys.INCLUDED, List.of());
        assertThat(warnings(good)).isEmpty();
        assertThat(warnings(good, good)).isEmpty();
        assertThat(warnings(good, none)).contains("broker m2 has no backup", "only broker m1 reports");
        now = now.plus(Duration.ofHours(27));
        assertThat(warnings(good)).contains("the latest backup of broker m1 is from 2026-03-27T12:00:00Z");

        // Unreadable for root, too.
        Path password = Files.createSymbolicLink(root.resolve("etc/usher/ldap.password"), root.resolve("nowhere"));
        write("etc/usher/gateway.yaml", "password: '" + password + "' # was " + password + ".old");
        assertThat(warnings(startBroker(0).state())).contains("lack " + password + ", which its gateway needs");
    }

    private String warnings(BackupState... states) {
        List<BrokerStatus> brokers = IntStream.range(0, states.length)
                .mapToObj(index -> BrokerStatus.newBuilder()
                        .setBroker("m" + (index + 1))
                        .setBackups(BackupStatuses.toProto(states[index], now))
                        .build())
                .toList();
        return String.join("\n", Condition.texts(BackupStatuses.conditions(brokers)));
    }

    /** Without a reserve the kernel refuses the write, as when another program fills the disk at the same moment. */
    @ParameterizedTest
    @CsvSource({RESERVE + ", is too full", -RESERVE + ", No space left"})
    void aFullDiskLosesNothingAndIsReported(long reserve, String reason) throws Exception {
        // The mount is in a namespace of its own, and ends with this process.
        String mount = "mount -t tmpfs -o size=1m tmpfs \"$0\" && echo && exec cat";
        Process disk = new ProcessBuilder("unshare", "-Urm", "sh", "-c", mount, root.toString()).start();
        try {
            assumeTrue(disk.getInputStream().read() >= 0, "unsupported here: a small tmpfs needs user namespaces");
            directory = Path.of("/proc/" + disk.pid() + "/root" + root, "backups");
            ScheduledBackups backups = startBroker(reserve);
            elapse(backups, Duration.ofDays(1));
            // Room for the state, but not for the archive with the keys.
            long left = Math.max(0, reserve) + 4096;
            Path filler = directory.resolveSibling("filler");
            Files.write(filler, new byte[(int) (directory.toFile().getUsableSpace() - left)]);

            now = now.plus(Duration.ofDays(1));
            backups.tick(schedule());

            assertThat(files()).containsExactly("0327T1200", "0328T0130");
            assertThat(directory.toFile().getUsableSpace()).isEqualTo(left);
            assertThat(warnings(backups.state())).contains("its last attempt failed", reason);
            assertThat(new BackupMetrics(backups::state).collect())
                    .filteredOn(metric -> metric.getMetadata().getName().equals("usher_backup_failed"))
                    .extracting(metric ->
                            ((GaugeSnapshot) metric).getDataPoints().get(0).getValue())
                    .containsExactly(1.0);

            Files.delete(filler);
            elapse(backups, Duration.ofHours(1));
            assertThat(files()).containsExactly("0328T0130", "0329T1230");
            assertThat(warnings(backups.state())).isEmpty();
        } finally {
            disk.destroyForcibly().waitFor();
        }
    }

    @Test
    void aLowerLimitMakesRoomOnAFullDiskAndKeepsTheLatest() throws IOException {
        keep = 5;
        elapse(startBroker(0), Duration.ofDays(3));

        keep = 1;
        now = now.plus(Duration.ofDays(1));
        startBroker(Long.MAX_VALUE / 2);

        assertThat(files()).containsExactly("0330T0030");
    }
}
