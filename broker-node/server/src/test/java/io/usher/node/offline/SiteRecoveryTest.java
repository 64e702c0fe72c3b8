package io.usher.node.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.broker.BrokerNode;
import io.usher.node.broker.LoneBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.peer.JoinLink;
import io.usher.node.peer.PeerChannels;
import io.usher.node.replication.Peer;
import io.usher.node.replication.storage.StorageRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recovery of a site, asked for more than once. */
class SiteRecoveryTest {

    @TempDir
    private Path directory;

    /** Of a broker that ran, and does not any more. */
    private ServerConfig stopped() throws Exception {
        LoneBroker.startServing(directory).close();
        return LoneBroker.config(directory, LoneBroker.freePorts(), false);
    }

    @Test
    void tellsWhatCameOfItUntilTheBrokerIsStarted() throws Exception {
        ServerConfig config = stopped();
        assertThat(SiteRecovery.begun(config, 1)).isEmpty();

        SiteRecovery.Begun begun = SiteRecovery.recover(config, 1, "ada");

        assertThat(SiteRecovery.begun(config, 1)).contains(begun);
        assertThatThrownBy(() -> SiteRecovery.begun(config, 2))
                .isInstanceOf(StorageRefusedException.class)
                .hasMessageContaining("was recovered with --attempt 1")
                .hasMessageContaining(begun.before().getFileName().toString());
        BrokerNode.start(config).close();
        assertThat(SiteRecovery.begun(config, 1)).isEmpty();
        assertThat(SiteRecovery.inspect(config).lastIndex()).isGreaterThanOrEqualTo(begun.revision());
    }

    /** Its machine is gone for ever, and another site may have got the address since. */
    @Test
    void findsABrokerOfItsOwnSiteAtAnOldAddressAndNoOther() throws Exception {
        String address;
        try (LoneBroker broker = LoneBroker.startServing(directory)) {
            address = broker.peerAddress();

            assertThat(answers("test", address)).isTrue();
            assertThat(answers("other", address)).isFalse();
        }
        assertThat(answers("test", address)).isFalse();
    }

    private static boolean answers(String siteOfTheDead, String address) throws IOException {
        SiteId site = new SiteId(siteOfTheDead);
        Peer self = new Peer(new BrokerId("b3"), "127.0.0.1:1", "127.0.0.1:2");
        try (PeerChannels channels = new PeerChannels(site, Optional.empty())) {
            return SiteRecovery.answers(new JoinLink(channels, site, self, "127.0.0.1:3", "1"), address, 5);
        }
    }

    @Test
    void saysHowToFinishWhatACrashInterrupted() throws Exception {
        ServerConfig config = stopped();
        SiteRecovery.Begun begun = SiteRecovery.recover(config, 1, "ada");
        Path root = config.storage().directory();
        Path next = Files.createDirectory(root.resolve("recovery"));
        Files.move(root.resolve("identity"), next.resolve("identity"));

        assertThat(SiteRecovery.begun(config, 1)).isEmpty();
        assertThatThrownBy(() -> SiteRecovery.inspect(config))
                .isInstanceOf(StorageRefusedException.class)
                .hasMessageContaining("was interrupted; run 'usher site recover' again with --i-accept-data-loss");
        assertThat(SiteRecovery.recover(config, 1, "ada")).isEqualTo(begun);
    }
}
