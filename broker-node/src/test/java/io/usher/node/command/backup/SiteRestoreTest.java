package io.usher.node.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.usher.core.Broker;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.node.accessrecord.RecordCopy;
import io.usher.node.backup.BackupArchive;
import io.usher.node.broker.KeptFiles;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.Run;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.factor.SiteKey;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.Passphrase;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.codec.SnapshotCodec;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backups with keys, from the files of a broker's machine to a bare one without systemd. */
class SiteRestoreTest {

    private static final String PASSPHRASE = "Grüße aus Bremerhaven";

    /** So long before the time of {@link Run} that the certificates have expired. */
    private static final Instant FOUNDED = Instant.parse("2025-06-01T00:00:00Z");

    private static final Date NOW = Date.from(Instant.parse("2026-03-01T12:00:00Z"));

    private final int port = FreePorts.next(3);

    @TempDir
    private Path folder;

    private Path root() {
        return folder.resolve("m1");
    }

    private MachineFolders folders() {
        return new MachineFolders(root());
    }

    private TlsDirectory tls(Service service) {
        return new TlsDirectory(folders().certificates(service));
    }

    private Path backup() {
        return folder.resolve("site.backup");
    }

    @BeforeEach
    void setUpABrokerWithAGateway() throws IOException {
        SiteAuthority.found(tls(Service.BROKER), "harbour", "m1", List.of("127.0.0.1"), FOUNDED);
        TlsDirectory gateway = tls(Service.GATEWAY);
        PemFiles.makeDirectory(gateway.path());
        Holder holder = SiteAuthority.holderOfGateway("gateway-m1", true);
        SiteAuthority.Issued issued = SiteAuthority.in(tls(Service.BROKER))
                .orElseThrow()
                .certify(OwnKeys.in(gateway.clientKey()).getPublic(), holder, Purpose.CLIENT, FOUNDED);
        PemFiles.replace(gateway.clientCertificate(), issued.certificate());
        new SiteKeyFiles(folders().storage()).add(List.of(new SiteKey(new byte[32])));
        Files.createDirectories(folders().etc("usher"));
        Files.writeString(folders().configuration(Service.BROKER), """
                site: {id: harbour}
                broker: {id: m1}
                storage: {directory: %s, minimum-free: 16MiB}
                api:
                  listen: 127.0.0.1:%d
                tls: {directory: %s}
                """.formatted(
                        folders().storage(), port, tls(Service.BROKER).path()));
        Files.writeString(folders().configuration(Service.AGENT), "# of a host\n");
        Files.writeString(folder.resolve("passphrase"), PASSPHRASE + "\r\n");
    }

    @ParameterizedTest
    @EnumSource
    void backupsOfEarlierReleasesStillOpen(KeptFiles release) {
        String file = release.file("site.backup").toString();

        assertThat(usher("backup", "verify", file).out()).contains("harbour");
        assertThat(usher(
                                "backup",
                                "restore",
                                file,
                                "--site-id=harbour",
                                "--broker-id=b1",
                                "--storage-directory=" + folder.resolve("data"))
                        .code())
                .isEqualTo(ExitCode.DONE);
    }

    @Test
    void restoresKeysConfigurationAndState() throws Exception {
        Path secret = Files.writeString(folders().etc("usher/ldap-password"), "s3cret");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r-----"));
        String authorityKey = Files.readString(tls(Service.BROKER).authorityKey());
        saveAndLoseTheMachine();

        Run run = restore();

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.PARTLY_DONE);
        assertThat(run.err()).contains("start 'usher server --config");
        assertThat(tls(Service.BROKER).authorityKey()).hasContent(authorityKey);
        assertThat(permissions(tls(Service.BROKER).authorityKey())).isEqualTo("rw-------");
        assertThat(secret).hasContent("s3cret");
        assertThat(permissions(secret)).isEqualTo("rw-r-----");
        assertThat(new SiteKeyFiles(folders().storage()).all()).hasSize(1);
        assertThat(folders().storage().resolve("restored")).isNotEmptyDirectory();
        assertThat(folders().configuration(Service.AGENT)).doesNotExist();
        certificate(tls(Service.BROKER).apiCertificate()).checkValidity(NOW);
        certificate(tls(Service.GATEWAY).clientCertificate()).checkValidity(NOW);
    }

    @Test
    void takesAnotherAddressAndResumesOnlyTheSameRestore() throws Exception {
        saveAndLoseTheMachine();
        Path configuration = folders().configuration(Service.BROKER);

        restore("--address", "127.0.0.2");
        Files.writeString(configuration, Files.readString(configuration) + "# corrected\n");

        assertThat(restore("--address", "127.0.0.2").code()).isEqualTo(ExitCode.PARTLY_DONE);
        assertThat(configuration).content().contains("listen: 127.0.0.2:" + port, "# corrected");
        assertThat(certificate(tls(Service.BROKER).apiCertificate()).getSubjectAlternativeNames())
                .anyMatch(name -> name.contains("127.0.0.2"));
        assertThat(restore().code()).isEqualTo(ExitCode.CONFLICT);
    }

    @Test
    void restoringOnlyTheStateWithoutTheKeysNamesSiteRestore() throws IOException {
        MoreFiles.deleteDirectoryContents(tls(Service.BROKER).path());

        Run run = usher(
                "backup", "restore", "site.backup", "--config=" + folders().configuration(Service.BROKER));

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).hasLineCount(1).contains("run 'usher site restore site.backup'");
    }

    @Test
    void refusesAWrongOrMissingPassphrase() throws IOException {
        saveAndLoseTheMachine();
        assertThat(verify().out()).contains("harbour", "The passphrase opens", "broker m1");
        Files.writeString(folder.resolve("passphrase"), "Grüße aus Cuxhaven");

        assertNothingRestored(restore(), "the passphrase is wrong");
        assertThat(verify().err()).contains("the passphrase is wrong").doesNotContain("Cuxhaven");
        assertNothingRestored(
                usher("site", "restore", backup().toString(), "--root", root().toString()),
                "the passphrase is missing");
    }

    @Test
    void refusesATruncatedOrDamagedFile() throws IOException {
        saveAndLoseTheMachine();
        byte[] whole = Files.readAllBytes(backup());

        for (int length : List.of(0, 3, whole.length / 2, whole.length - 1)) {
            Files.write(backup(), Arrays.copyOf(whole, length));
            assertNothingRestored(restore(), "is not a valid backup");
        }
        // In the state, and in the keys.
        for (int position : List.of(70, whole.length - 500)) {
            byte[] damaged = whole.clone();
            damaged[position] ^= 1;
            Files.write(backup(), damaged);
            assertNothingRestored(restore(), "is not a valid backup");
        }
    }

    @Test
    void refusesAnotherStateWithTheSameKeys() throws IOException {
        saveAndLoseTheMachine();
        write(state("Altered"), new BackupArchive(backup()).encryptedKeys());

        assertNothingRestored(restore(), "the file has been modified");
    }

    @Test
    void refusesAMachineThatIsNotBareOrLacksTheAddress() throws IOException {
        saveAndLoseTheMachine();
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertNothingRestored(restore(), "cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
        Files.writeString(Files.createDirectories(folders().storage()).resolve("identity"), "precious");

        Run run = restore();

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.err())
                .contains(
                        "already has files of a broker or gateway: " + folders().storage());
        assertThat(root().resolve("etc")).doesNotExist();
    }

    @Test
    void onlyWhoCanReadTheKeysBacksThemUpAndWithALongPassphrase() throws IOException {
        assertThatThrownBy(() -> LocalKeys.of(folders(), new Passphrase("short")))
                .hasMessageContaining("fewer than 16 characters");
        assertThatThrownBy(() -> keys().encryptFor(new BackupArchive(backup()), "hamburg"))
                .hasMessageContaining("this machine is a broker of site harbour");
        Files.delete(tls(Service.BROKER).authorityKey());

        assertThatThrownBy(this::keys).hasMessageContaining("as root on a broker");
    }

    @Test
    void followsNoLinkThatAServiceHasLeft() throws IOException {
        Files.createSymbolicLink(tls(Service.GATEWAY).path().resolve("loot"), folder.resolve("passphrase"));

        assertThatThrownBy(() -> keys().read()).hasMessageContaining("loot is a link");
    }

    @Test
    void warnsOfAConfiguredFileThatIsNotInTheBackup() throws IOException {
        assertThat(keys().warnings()).isEmpty();
        Path webhook = Files.writeString(folder.resolve("webhook"), "https://hooks.example/1\n");
        Path configuration = folders().configuration(Service.BROKER);
        Files.writeString(configuration, Files.readString(configuration) + "notifications:\n  webhook: " + webhook);

        assertThat(keys().warnings()).singleElement().asString().contains(webhook + ", which is not in the backup");
    }

    private LocalKeys keys() {
        return LocalKeys.of(folders(), new Passphrase(PASSPHRASE));
    }

    /** With a single iteration, since deriving a key is slow on purpose. */
    private void saveAndLoseTheMachine() throws IOException {
        BackupArchive state = state("Harbour");
        byte[] encrypted = keys().read().encrypt(state, new Passphrase(PASSPHRASE), 1);
        assertThat(new String(encrypted, StandardCharsets.ISO_8859_1)).doesNotContain("PRIVATE KEY");
        write(state, encrypted);
        MoreFiles.deleteDirectoryContents(root());
    }

    private BackupArchive state(String displayName) throws IOException {
        SiteId site = new SiteId("harbour");
        Broker broker = Broker.empty();
        broker.apply(
                new CommandContext(new LogPosition(1, 0), new LogTime(1), Optional.empty()),
                new FoundSite(site, displayName, SiteSettings.DEFAULTS));
        Path file = folder.resolve("state.backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotCodec.write(out, site, broker.image());
        }
        return new BackupArchive(file);
    }

    private void write(BackupArchive state, byte[] encryptedKeys) throws IOException {
        try (OutputStream out = Files.newOutputStream(backup())) {
            state.copyWith(
                    Optional.of(encryptedKeys), BackupArchive.recordIn(folders().storage()), RecordCopy.MAX_BYTES, out);
        }
    }

    private Run restore(String... options) {
        List<String> words = new ArrayList<>(List.of("site", "restore", backup().toString(), "--root=" + root()));
        words.add("--passphrase-file=" + folder.resolve("passphrase"));
        words.addAll(List.of(options));
        return usher(words.toArray(String[]::new));
    }

    private Run verify() {
        return usher("backup", "verify", backup().toString(), "--passphrase-file=" + folder.resolve("passphrase"));
    }

    private static Run usher(String... words) {
        return Run.in(Map.of(), words);
    }

    private void assertNothingRestored(Run run, String reason) {
        assertThat(run.code()).isNotEqualTo(ExitCode.DONE);
        assertThat(run.err()).contains(reason);
        assertThat(root()).isEmptyDirectory();
    }

    private static X509Certificate certificate(Path file) throws IOException {
        return PemFiles.readCertificates(file).get(0);
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
