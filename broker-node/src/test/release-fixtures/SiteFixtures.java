package io.usher.node.command;

import com.google.common.io.BaseEncoding;
import io.usher.core.PolicyReplay;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.command.local.Backups;
import io.usher.node.command.local.ProcessStarters;
import io.usher.node.enrollment.EnrollmentClient;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.factor.Totp;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.StorageSettings;
import io.usher.node.replication.codec.SnapshotReader;
import io.usher.node.replication.raft.StoredState;
import io.usher.node.replication.storage.SurvivingDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Steps of {@code make} that no command offers: ca FOLDER, certificates FOLDER, code FOLDER, digest STORE FILE,
 * join FOLDER NAME TOKEN, and answers FOLDER.
 */
final class SiteFixtures {

    private static final List<String> COMMANDS = List.of(
            "site get", "broker list", "role list", "folder list", "pool list", "resource list", "host list",
            "session list", "binding list", "schedule list", "notification rules", "notification list", "action list",
            "decision list", "queue list", "scaling list", "audit list", "token list", "pool usage",
            "security get", "branding get", "gateway list", "sign-in list", "second-factor list", "credential list");

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of(arguments[1]));
        switch (arguments[0]) {
            case "ca" ->
                SiteAuthority.found(new TlsDirectory(folder), "harbour", "b1", List.of("127.0.0.1"), Instant.now());
            case "certificates" -> writeCertificates(folder);
            case "code" -> {
                String secret = Files.readString(folder.resolve("totp-secret.txt")).strip();
                System.out.println(Totp.code(BaseEncoding.base32().decode(secret), Totp.step(Instant.now())));
            }
            case "join" ->
                new EnrollmentClient(JoinTokenText.parse(arguments[3]), folder)
                        .join(new JoinRequest(arguments[2], List.of(), Optional.empty()), Duration.ofMinutes(1));
            case "answers" -> writeAnswers(folder);
            case "digest" -> Files.writeString(Path.of(arguments[2]), digestOfStore(folder) + "\n");
            default -> throw new IllegalArgumentException("unknown step: " + arguments[0]);
        }
    }

    /** A company's CA and a portal's certificate from it, valid on whatever day the tests run. */
    private static void writeCertificates(Path folder) throws IOException {
        Instant start = Instant.parse("2020-01-01T00:00:00Z");
        Duration validity = Duration.ofDays(36_500);
        Authority authority = Authority.create("Corp", start, validity);
        Holder portal = new Holder("desk.example", List.of(), List.of("desk.example"));
        PemFiles.write(folder, "ca", authority.credentials());
        PemFiles.write(folder, "portal", authority.issue(portal, Purpose.SERVER, start, validity));
    }

    /** Not always that of the backup, because a broker adds log entries of its own. */
    private static String digestOfStore(Path store) throws IOException {
        Peer self = new Peer(new BrokerId("b1"), "127.0.0.1:17401", "127.0.0.1:17402");
        PeerGroup group = new PeerGroup(new SiteId("harbour"), self.id(), List.of(self), Optional.empty());
        try (SurvivingDirectory directory =
                SurvivingDirectory.open(group, new StorageSettings(store, false, 16L << 20))) {
            return PolicyReplay.digestOf(StoredState.read(directory).image());
        }
    }

    /** Asks a broker whose clock is stopped at the time of the backup, so that a test can get the same answers. */
    private static void writeAnswers(Path folder) throws IOException {
        StateImage image;
        try (InputStream backup = Files.newInputStream(folder.resolve("site.backup"))) {
            image = SnapshotReader.readOfAnySite(backup).image();
        }
        Files.writeString(folder.resolve("digest.txt"), PolicyReplay.digestOf(image) + "\n");
        try (SampleBroker broker = new SampleBroker(image)) {
            CommandEnvironment environment = new CommandEnvironment(
                    Map.of("USHER_SERVER", broker.address()),
                    Clock.fixed(broker.now(), ZoneOffset.UTC),
                    new Run.NoTerminal());
            ProcessStarters starters =
                    new ProcessStarters(configs -> {}, config -> {}, config -> {}, Backups.ofThisBuild());
            for (String command : COMMANDS) {
                Run run = Run.in(environment, starters, (command + " -o json").split(" "));
                if (run.exit() != 0) {
                    throw new IllegalStateException(command + " failed: " + run.err());
                }
                Files.writeString(folder.resolve(command.replace(' ', '-') + ".json"), run.out());
            }
        }
    }
}
