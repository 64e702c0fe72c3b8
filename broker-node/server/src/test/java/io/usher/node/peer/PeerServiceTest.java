package io.usher.node.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.usher.core.command.Answer;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.node.primary.HostPing;
import io.usher.node.primary.HostPings;
import io.usher.node.primary.PingAnswer;
import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.AttemptResult;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import io.usher.node.replication.ForwardedCommand;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerEndpoint;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.ReplicationException;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Client and server of the peer service over a real connection. */
class PeerServiceTest {

    private static final Deadline SOON = Deadline.after(Duration.ofSeconds(30));
    private static final BrokerId SELF = new BrokerId("b1");
    private static final String GROUP = "5cbd5b87-2c3c-4bc2-a3ae-3b6a7d1a0c11";
    private static final Fingerprint FINGERPRINT = new Fingerprint(OptionalLong.of(7), Optional.of("ab12"));

    private final FakePrimary primary = new FakePrimary();
    private final List<AutoCloseable> open = new ArrayList<>();
    private Peer peer = new Peer(SELF, "127.0.0.1:1", "127.0.0.1:2");
    private Optional<PeerChannels> channels = Optional.empty();

    private static final class FakePrimary implements PeerEndpoint, HostPings {
        private final List<ForwardedCommand> received = new ArrayList<>();
        private boolean leading = true;
        private OptionalLong term = OptionalLong.of(7);

        @Override
        public boolean leading() {
            return leading;
        }

        @Override
        public OptionalLong term(String group) {
            return group.equals(GROUP) ? term : OptionalLong.empty();
        }

        @Override
        public CompletionStage<List<AttemptResult>> submit(List<ForwardedCommand> commands) {
            received.addAll(commands);
            List<AttemptResult> results = new ArrayList<>();
            results.add(new AttemptResult.Done(
                    new Committed(new LogPosition(7, 3), new LogTime(99), new Answer.LeasesExpired(2, 1, 1))));
            Arrays.stream(AttemptFailure.values())
                    .map(AttemptResult.Failed::new)
                    .forEach(results::add);
            return CompletableFuture.completedFuture(results);
        }

        @Override
        public CompletionStage<Long> readIndex(Deadline deadline) {
            return leading
                    ? CompletableFuture.completedFuture(812L)
                    : CompletableFuture.failedFuture(new ReplicationException(Meaning.NO_PRIMARY, "follows"));
        }

        @Override
        public CompletionStage<Fingerprint> fingerprint(long revision) {
            return CompletableFuture.completedFuture(revision == 5 ? FINGERPRINT : Fingerprint.UNKNOWN);
        }

        @Override
        public CompletionStage<PingAnswer> ping(HostPing ping, Deadline deadline) {
            if (ping.isQuestion()) {
                return CompletableFuture.completedFuture(new PingAnswer.SilentFor(Duration.ofMillis(1_201)));
            }
            return CompletableFuture.completedFuture(
                    ping.host().value().equals("known")
                            ? new PingAnswer.Renewed(new LogTime(5), Duration.ofMillis(8001))
                            : new PingAnswer.RegisterAgain(RefusalReason.HOST_NOT_FOUND));
        }
    }

    @BeforeEach
    void listen() throws IOException {
        peer = new Peer(SELF, "127.0.0.1:1", "127.0.0.1:" + FreePorts.next(1));
        PeerGroup group = new PeerGroup(new SiteId("test"), SELF, List.of(peer), Optional.empty());
        open.add(PeerServer.start(group, primary, primary));
        PeerChannels opened = new PeerChannels(new SiteId("test"), Optional.empty());
        open.add(opened);
        channels = Optional.of(opened);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable closeable : open) {
            closeable.close();
        }
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
    }

    private GrpcPeerLink link() {
        return new GrpcPeerLink(channels.orElseThrow());
    }

    private static HostPing ping(String host) {
        return new HostPing(new HostId(host), new HostIncarnation(new LogPosition(3, 1)), 1000, 5, 9);
    }

    @Test
    void tellsItsFingerprintOnlyToItsOwnGroup() {
        assertThat(join(link().fingerprint(peer, GROUP, 5, SOON))).isEqualTo(FINGERPRINT);
        assertThat(join(link().fingerprint(peer, GROUP, 6, SOON))).isEqualTo(Fingerprint.UNKNOWN);
        assertThatThrownBy(() -> join(link().fingerprint(peer, "that of the site before", 5, SOON)))
                .hasMessageContaining("another Raft group");
    }

    @Test
    void theDigestOfAnotherReleaseIsNotCompared() {
        Fingerprint received = FingerprintMessages.fromProto(FingerprintMessages.toProto(FINGERPRINT).toBuilder()
                .setRelease("9.0.0/9")
                .build());

        assertThat(received).isEqualTo(new Fingerprint(FINGERPRINT.term(), Optional.empty()));
    }

    @Test
    void refusesCallsThatAreMeantForAnotherBroker() {
        Peer lost = new Peer(new BrokerId("b3"), peer.raftAddress(), peer.peerAddress());

        assertThatThrownBy(() -> join(link().readIndex(lost, SOON))).hasMessageContaining("broker b1 has its address");
    }

    @Test
    void tellsItsTermWhetherItLeadsOrNot() {
        primary.leading = false;
        assertThat(join(link().term(peer, GROUP, SOON))).isEqualTo(7);
        assertThatThrownBy(() -> join(link().term(peer, "that of the site before", SOON)))
                .hasMessageContaining("another Raft group");
        primary.term = OptionalLong.empty();
        assertThatThrownBy(() -> join(link().term(peer, GROUP, SOON))).hasMessageContaining("is starting");
    }

    @Test
    void takesNoTermFromAnotherBrokerThanTheOneThatWasAsked() throws IOException {
        // As in older releases, which do not check whom a call is for.
        Server unguarded = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new PeerService(SELF, primary, primary))
                .build()
                .start();
        open.add(unguarded::shutdownNow);
        Peer moved = new Peer(new BrokerId("b2"), peer.raftAddress(), "127.0.0.1:" + unguarded.getPort());

        assertThatThrownBy(() -> join(link().term(moved, GROUP, SOON))).hasMessageContaining("expected broker b2");
    }

    @Test
    void goesOnWithACallForManyWhenTheOneWhoCameFirstHasGone() {
        Context.CancellableContext gone = Context.current().withCancellation();
        gone.cancel(null);
        List<CompletionStage<Long>> answers = new ArrayList<>();
        gone.run(() -> answers.add(link().readIndex(peer, SOON)));
        assertThat(join(answers.get(0))).isEqualTo(812);
    }

    @Test
    void carriesEnvelopesDeadlinesAndEveryKindOfResult() {
        ByteString envelope = ByteString.copyFromUtf8("envelope");
        List<AttemptResult> results = join(link().submit(peer, List.of(new ForwardedCommand(envelope, SOON))));
        assertThat(results).isEqualTo(join(primary.submit(List.of())));
        ForwardedCommand received = primary.received.get(0);
        assertThat(received.envelope()).isEqualTo(envelope);
        assertThat(received.deadline().remaining()).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(30));
    }

    @Test
    void turnsAwayABrokerThatMeansAnotherSite() throws IOException {
        PeerChannels strange = new PeerChannels(new SiteId("other"), Optional.empty());
        open.add(strange);

        assertThatThrownBy(() -> join(new GrpcPeerLink(strange).readIndex(peer, SOON)))
                .hasMessageContaining("site other is not served here");
    }

    @Test
    void carriesTheReadIndex() {
        assertThat(join(link().readIndex(peer, SOON))).isEqualTo(812);
        primary.leading = false;
        assertThatThrownBy(() -> join(link().readIndex(peer, SOON))).hasCauseInstanceOf(ReplicationException.class);
    }

    @Test
    void carriesPingsAndTheirAnswers() {
        GrpcPingLink pings = new GrpcPingLink(() -> Optional.of(peer), channels.orElseThrow());
        HostPing question = HostPing.question(new HostId("known"), ping("known").incarnation());
        assertThat(join(pings.pass(List.of(ping("known"), ping("strange"), question), SOON)))
                .containsExactly(
                        new PingAnswer.Renewed(new LogTime(5), Duration.ofMillis(8001)),
                        new PingAnswer.RegisterAgain(RefusalReason.HOST_NOT_FOUND),
                        new PingAnswer.SilentFor(Duration.ofMillis(1_201)));
    }

    @Test
    void neverPassesPingsOnToAThirdBroker() {
        primary.leading = false;
        GrpcPingLink pings = new GrpcPingLink(() -> Optional.of(peer), channels.orElseThrow());
        assertThatThrownBy(() -> join(pings.pass(List.of(ping("known")), SOON)))
                .hasCauseInstanceOf(ReplicationException.class);
    }

    @Test
    void saysAtOnceWhenTheOtherBrokerIsGone() throws Exception {
        open.get(0).close();
        assertThatThrownBy(() -> join(link().readIndex(peer, SOON))).hasMessageContaining("UNAVAILABLE");
    }

    @Test
    void listensBeyondLoopbackOnlyWithTls() {
        Peer exposed = new Peer(SELF, "127.0.0.1:1", "0.0.0.0:7");
        PeerGroup group = new PeerGroup(new SiteId("test"), SELF, List.of(exposed), Optional.empty());
        assertThatThrownBy(() -> PeerServer.start(group, primary, primary))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("without TLS");
    }
}
