package io.usher.node.peer;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.usher.node.replication.Peer;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices at once when the process of another broker has ended: the operating system closes its connections and refuses
 * new ones. A machine that lost its power or network sends nothing; that is left to timeouts. Thread-safe.
 */
public final class DeathWatch {

    private static final Logger LOG = LoggerFactory.getLogger(DeathWatch.class);

    /** A running operating system refuses at once. */
    private static final Duration PROBE_LIMIT = Duration.ofMillis(200);

    private final PeerChannels channels;
    private final Executor probes;
    private final Consumer<Peer> ended;
    /** The broker last watched at each address: a replaced broker comes back there under another id. */
    private final Map<String, Peer> watched = new ConcurrentHashMap<>();

    /**
     * Watches no broker yet.
     *
     * @param probes runs tasks that may block on the network, for {@link #PROBE_LIMIT} at most
     * @param ended called once for each time a process ended
     */
    public DeathWatch(PeerChannels channels, Executor probes, Consumer<Peer> ended) {
        this.channels = channels;
        this.probes = probes;
        this.ended = ended;
    }

    /** Keeps a connection to this broker from now on. May be called repeatedly. */
    public void watch(Peer peer) {
        ManagedChannel channel = channels.channel(peer.peerAddress());
        if (watched.put(peer.peerAddress(), peer) == null) {
            follow(peer, channel);
        } else {
            channel.getState(true);
        }
    }

    private void follow(Peer peer, ManagedChannel channel) {
        ConnectivityState state = channel.getState(true);
        channel.notifyWhenStateChanged(state, () -> {
            if (state == ConnectivityState.READY) {
                probes.execute(() -> probe(peer));
            }
            follow(peer, channel);
        });
    }

    /** A connection may break for many reasons; the process has ended only if its port is closed, too. */
    private void probe(Peer first) {
        String address = first.peerAddress();
        Peer peer = watched.getOrDefault(address, first);
        int colon = address.lastIndexOf(':');
        try {
            HostNames.connect(
                            address.substring(0, colon),
                            Integer.parseInt(address.substring(colon + 1)),
                            PROBE_LIMIT,
                            Socket::new)
                    .close();
        } catch (ConnectException e) {
            LOG.info("the process of broker={} has ended: {}", peer.id(), Sockets.errorMessage(e));
            ended.accept(peer);
        } catch (IOException e) {
            LOG.debug("broker={} cannot be reached, and may be alive", peer.id(), e);
        }
    }
}
