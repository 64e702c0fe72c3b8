package io.usher.node.power.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.usher.core.Broker;
import io.usher.core.command.CommandContext;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.HostClone;
import io.usher.core.state.StateImage;
import io.usher.node.broker.KeptFiles;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A template that release 1.0.0 has sealed runs that release's first boot for ever, whatever the brokers run. */
class KeptSeedTest {
    private static final KeptFiles KEPT = KeptFiles.RELEASE_E6B79FCB;

    @Test
    void todaysFirstBootReadsTheSeedOfTheRelease() throws IOException {
        String seed = KEPT.seed();

        assertThat(seed).matches(seedPattern(SourceTree.resolve("broker-node/src/main/dist/lib/first-boot")));
        JoinTokenText token = tokenOf(seed);
        assertThat(token.site()).isEqualTo("harbour");
        assertThat(token.name()).isEqualTo("hosts/own-001");
        assertThat(token.brokers()).singleElement().hasToString("127.0.0.1:17400");
    }

    @Test
    void todaysSeedDiffersFromThatOfTheReleaseOnlyInItsCaAndSecret(@TempDir Path folder) throws Exception {
        TlsDirectory tls = new TlsDirectory(folder);
        SiteAuthority.found(tls, "harbour", "b1", List.of("127.0.0.1"), Instant.now());

        String seed = new CloneSeeds(new SiteId("harbour"), Optional.of(tls))
                .create(new HostId("own-001"), List.of("127.0.0.1:17400"))
                .text();

        assertThat(seed).matches(seedPattern(KEPT.file("clone/first-boot")));
        JoinTokenText now = tokenOf(seed);
        JoinTokenText then = tokenOf(KEPT.seed());
        JoinTokenText alike = new JoinTokenText(
                now.purpose(), now.site(), now.brokers(), then.authoritySha256(), now.name(), then.secret());
        assertThat(seed.replace(now.text(), alike.text())).isEqualTo(KEPT.seed());
    }

    /** The brokers were upgraded while it booted. */
    @Test
    void aCloneJoinsWithTheSeedThatTheReleaseGaveIt() throws IOException {
        HostId host = new HostId("class-002");
        byte[] secret = tokenOf(Files.readString(KEPT.file("clone/unused-seed.txt")))
                .secret()
                .toByteArray();
        StateImage backup = KEPT.backup();
        Broker broker = Broker.restore(backup);

        broker.apply(after(backup, 1), new RaiseFeatureLevel(FeatureLevel.highest()));
        broker.apply(
                after(backup, 2),
                new EnrollClone(host, Hashing.sha256().hashBytes(secret).toString(), "a".repeat(64)));

        assertThat(broker.view().featureLevel()).isEqualTo(FeatureLevel.highest());
        assertThat(broker.view().host(host).flatMap(Host::cloned).flatMap(HostClone::keySha256))
                .contains("a".repeat(64));
    }

    private static CommandContext after(StateImage image, int entries) {
        return new CommandContext(new LogPosition(image.applied().index() + entries, 0), image.now(), Optional.empty());
    }

    private static JoinTokenText tokenOf(String seed) {
        return JoinTokenText.parse(seed.substring(seed.indexOf(' ')));
    }

    /** What the script takes for a seed. It is not run, because it renames the machine. */
    private static String seedPattern(Path firstBoot) throws IOException {
        Matcher grep = Pattern.compile("grep -E -m 1 -o '([^']+)'").matcher(Files.readString(firstBoot));
        assertThat(grep.find()).as("a search for the seed in %s", firstBoot).isTrue();
        return grep.group(1);
    }
}
