package io.usher.node.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.command.ExpireLeases;
import io.usher.core.model.broker.SiteId;
import io.usher.node.peer.GrpcPeerLink;
import io.usher.node.peer.PeerChannels;
import io.usher.node.peer.PeerServer;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.RevocationList;
import io.usher.node.replication.BatchSettings;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.ElectionSettings;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LogObserver;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.PeerTlsFiles;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.StorageSettings;
import io.usher.node.replication.Submission;
import io.usher.node.testing.SelfSigned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raft and the peer service with certificates, over real connections. */
class TlsGroupTest {

    private static final SiteId SITE = new SiteId("test");

    /** So that a busy machine holds no election while nothing is wrong. */
    private static final ElectionSettings LONG_TIMEOUTS =
            new ElectionSettings(Duration.ofSeconds(4), Duration.ofSeconds(5), Duration.ofSeconds(4));

    @TempDir
    private Path folder;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private Replication start(Peer self, List<Peer> peers, SelfSigned identity) throws IOException {
        return start(self, peers, new PeerTlsFiles(identity.certificate(), identity.key(), identity.certificate()));
    }

    private Replication start(Peer self, List<Peer> peers, PeerTlsFiles tls) throws IOException {
        PeerGroup group = new PeerGroup(SITE, self.id(), peers, Optional.of(tls));
        PeerChannels channels = closing(new PeerChannels(SITE, group.tls()));
        RecordingListener listener = new RecordingListener();
        Replication replication = closing(Replication.start(
                new ReplicationSettings(
                        group,
                        new StorageSettings(folder.resolve(self.id().value()), true, 16L << 20),
                        LONG_TIMEOUTS,
                        BatchSettings.DEFAULTS,
                        TestSite.RARE_SNAPSHOTS),
                System::nanoTime,
                new GrpcPeerLink(channels),
                new Replication.Listeners(listener, LogObserver.NONE, listener, listener)));
        closing(PeerServer.start(
                group,
                replication.endpoint(),
                (ping, deadline) ->
                        CompletableFuture.failedFuture(new ReplicationException(Meaning.NO_PRIMARY, "no pings here"))));
        return replication;
    }

    private <T extends AutoCloseable> T closing(T closeable) {
        open.push(closeable);
        return closeable;
    }

    @Test
    void commitsAndForwardsBetweenBrokersOfOneAuthority() throws Exception {
        SelfSigned authority = SelfSigned.create(folder, "brokers");
        List<Peer> peers = TestSite.peers(3);
        for (Peer peer : peers) {
            start(peer, peers, authority);
        }
        for (AutoCloseable closeable : open) {
            if (closeable instanceof Replication replication) {
                Committed committed = TestSite.join(replication.submit(
                        new Submission(new ExpireLeases(1), Optional.empty(), Deadline.after(TestSite.LIMIT))));
                ReadResult<Long> read = TestSite.join(replication.read(
                        Freshness.LINEARIZABLE,
                        Deadline.after(TestSite.LIMIT),
                        view -> view.applied().index()));
                assertThat(read.value())
                        .isGreaterThanOrEqualTo(committed.position().index());
            }
        }
    }

    @Test
    void keepsABrokerOfAnotherAuthorityOut() throws Exception {
        SelfSigned authority = SelfSigned.create(folder, "brokers");
        SelfSigned untrusted = SelfSigned.create(folder, "stranger");
        List<Peer> peers = TestSite.peers(3);
        start(peers.get(0), peers, authority);
        start(peers.get(1), peers, authority);
        Replication outside = start(peers.get(2), peers, untrusted);
        Awaitility.await()
                .until(() -> open.stream()
                        .anyMatch(closeable -> closeable instanceof Replication replication && replication.leading()));
        assertThat(outside.leading()).isFalse();
        assertThat(outside.primary())
                .as("the primary that the stranger heard of")
                .isEmpty();
        PeerChannels channels = closing(new PeerChannels(
                SITE,
                Optional.of(new PeerTlsFiles(untrusted.certificate(), untrusted.key(), authority.certificate()))));
        assertThatThrownBy(() -> TestSite.join(
                        new GrpcPeerLink(channels).readIndex(peers.get(0), Deadline.after(TestSite.LIMIT))))
                .hasMessageContaining("UNAVAILABLE");
    }

    /** Ratis has a Netty of its own, in which this check must not be lost (CVE-2026-62243). */
    @Test
    void sendsNoLogToABrokerWhoseCertificateLacksItsAddress() throws Exception {
        Authority authority = Authority.create("brokers", Instant.now(), Duration.ofDays(1));
        PemFiles.write(folder, "brokers", authority.credentials());
        Path trusted = folder.resolve("brokers.crt");
        List<Peer> peers = new ArrayList<>(TestSite.peers(3));
        Peer last = peers.get(2);
        peers.set(2, new Peer(last.id(), last.raftAddress().replace("127.0.0.1", "127.0.0.2"), last.peerAddress()));
        SelfSigned own = issue(authority, "misnamed");
        PeerTlsFiles files = new PeerTlsFiles(own.certificate(), own.key(), trusted);
        SelfSigned other = issue(authority, "other");
        PeerTlsFiles ofOthers = new PeerTlsFiles(other.certificate(), other.key(), trusted);
        Replication first = start(peers.get(0), peers, ofOthers);
        start(peers.get(1), peers, ofOthers);
        commit(first);

        Replication misnamed = start(peers.get(2), peers, files);

        Awaitility.await()
                .during(Duration.ofSeconds(5))
                .until(() -> misnamed.primary().isEmpty());

        // The address was all that kept it out.
        use(issue(authority, "named", "127.0.0.2"), files);
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> misnamed.primary().isPresent());
    }

    @Test
    void takesNewCertificatesForNewConnectionsWhileThoseThatAreOpenGoOn() throws Exception {
        SelfSigned before = SelfSigned.create(folder, "before");
        SelfSigned after = SelfSigned.create(folder, "after");
        PeerTlsFiles files =
                new PeerTlsFiles(folder.resolve("used.crt"), folder.resolve("used.key"), folder.resolve("trusted"));
        use(before, files);
        trust(files, before);
        List<Peer> peers = TestSite.peers(3);
        List<Replication> brokers = new ArrayList<>();
        for (Peer peer : peers) {
            brokers.add(start(peer, peers, files));
        }
        commit(brokers.get(0));
        long term = brokers.get(0).term();
        List<RaftPort> ports = peers.stream()
                .map(peer -> new RaftPort(peer.raftAddress(), files.trusted()))
                .toList();
        assertThat(ports).allMatch(port -> port.shows(before)).noneMatch(port -> port.admits(after));

        try (SteadySubmissions people = new SteadySubmissions(brokers)) {
            trust(files, before, after);
            awaitAll(ports, port -> port.admits(after));
            use(after, files);
            awaitAll(ports, port -> port.shows(after));
            trust(files, after);
            awaitAll(ports, port -> !port.admits(before));
            assertThat(people.stop()).isEmpty();
        }
        assertThat(brokers).allMatch(broker -> broker.term() == term);

        // With nothing but new connections, and one broker that must have them for a majority.
        restartLast(peers, files);
        open.remove(brokers.get(1));
        brokers.get(1).close();
        commit(brokers.get(0));
    }

    @Test
    void keepsABrokerOutWhoseCertificateWasRevoked() throws Exception {
        Authority authority = Authority.create("brokers", Instant.now(), Duration.ofDays(1));
        PemFiles.write(folder, "brokers", authority.credentials());
        SelfSigned honest = issue(authority, "honest");
        SelfSigned stolen = issue(authority, "stolen");
        Path trusted = Files.copy(folder.resolve("brokers.crt"), folder.resolve("trusted"));
        List<Peer> peers = TestSite.peers(1);
        commit(start(peers.get(0), peers, new PeerTlsFiles(honest.certificate(), honest.key(), trusted)));
        RaftPort port = new RaftPort(peers.get(0).raftAddress(), folder.resolve("brokers.crt"));
        assertThat(port.admits(stolen)).isTrue();
        PeerChannels before = channels(stolen);
        askPeerPort(peers.get(0), before);

        revoke(stolen, trusted);

        Awaitility.await()
                .untilAsserted(() -> assertThatThrownBy(() -> askPeerPort(peers.get(0), before))
                        .hasMessageContaining("UNAUTHENTICATED"));
        awaitAll(List.of(port), raft -> !raft.admits(stolen));
        assertThat(port.admits(honest)).isTrue();
        Awaitility.await()
                .untilAsserted(() -> assertThatThrownBy(() -> askPeerPort(peers.get(0), channels(stolen)))
                        .hasMessageContaining("UNAVAILABLE"));
        askPeerPort(peers.get(0), channels(honest));
    }

    @Test
    void takesTheLeadFromABrokerWhoseCertificateWasRevokedAndHearsItAgainWithANewOne() throws Exception {
        Authority authority = Authority.create("brokers", Instant.now(), Duration.ofDays(1));
        PemFiles.write(folder, "brokers", authority.credentials());
        Path trusted = Files.copy(folder.resolve("brokers.crt"), folder.resolve("trusted"));
        List<Peer> peers = TestSite.peers(3);
        List<Replication> brokers = new ArrayList<>();
        List<SelfSigned> identities = new ArrayList<>();
        for (Peer peer : peers) {
            SelfSigned identity = issue(authority, peer.id().value());
            identities.add(identity);
            brokers.add(start(peer, peers, new PeerTlsFiles(identity.certificate(), identity.key(), trusted)));
        }
        commit(brokers.get(0));
        int first = leader(brokers).orElseThrow();

        revoke(identities.get(first), trusted);

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> leader(brokers).filter(leader -> leader != first).isPresent());
        SelfSigned old = identities.get(first);
        use(issue(authority, "new"), new PeerTlsFiles(old.certificate(), old.key(), trusted));
        commit(brokers.get(first));
    }

    private static Optional<Integer> leader(List<Replication> brokers) {
        return IntStream.range(0, brokers.size())
                .boxed()
                .filter(index -> brokers.get(index).leading())
                .findFirst();
    }

    private void revoke(SelfSigned identity, Path trusted) throws IOException {
        RevocationList list = RevocationList.of(folder, "brokers");
        list.add(PemFiles.readCertificates(identity.certificate()), Instant.now());
        list.appendTo(trusted);
    }

    private SelfSigned issue(Authority authority, String name) throws IOException {
        return issue(authority, name, "localhost");
    }

    private SelfSigned issue(Authority authority, String name, String furtherAddress) throws IOException {
        Holder holder = new Holder(name, List.of(), List.of(furtherAddress, "127.0.0.1"));
        PemFiles.write(folder, name, authority.issue(holder, Purpose.PEER, Instant.now(), Duration.ofDays(1)));
        return new SelfSigned(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    private PeerChannels channels(SelfSigned caller) throws IOException {
        return closing(new PeerChannels(
                SITE,
                Optional.of(new PeerTlsFiles(caller.certificate(), caller.key(), folder.resolve("brokers.crt")))));
    }

    private static void askPeerPort(Peer broker, PeerChannels channels) {
        TestSite.join(new GrpcPeerLink(channels).readIndex(broker, Deadline.after(TestSite.LIMIT)));
    }

    private void restartLast(List<Peer> peers, PeerTlsFiles files) throws Exception {
        open.pop().close();
        open.pop().close();
        start(peers.get(2), peers, files);
    }

    private static void awaitAll(List<RaftPort> ports, Predicate<RaftPort> condition) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(100))
                .until(() -> ports.stream().allMatch(condition));
    }

    private static void commit(Replication broker) {
        TestSite.join(
                broker.submit(new Submission(new ExpireLeases(1), Optional.empty(), Deadline.after(TestSite.LIMIT))));
    }

    private static void use(SelfSigned identity, PeerTlsFiles files) throws IOException {
        Files.write(files.certificateChain(), Files.readAllBytes(identity.certificate()));
        Files.write(files.privateKey(), Files.readAllBytes(identity.key()));
    }

    private static void trust(PeerTlsFiles files, SelfSigned... authorities) throws IOException {
        StringBuilder all = new StringBuilder();
        for (SelfSigned authority : authorities) {
            all.append(Files.readString(authority.certificate()));
        }
        Files.writeString(files.trusted(), all);
    }
}
