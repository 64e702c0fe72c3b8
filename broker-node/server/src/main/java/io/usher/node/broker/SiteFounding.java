package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.founding.Founder;
import io.usher.node.founding.Founding;
import io.usher.node.peer.FoundingLink;
import io.usher.node.peer.FoundingPort;
import io.usher.node.peer.PeerChannels;
import io.usher.node.peer.PeerFailureText;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.storage.FoundingDirectory;
import io.usher.node.wire.ServiceManager;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the brokers of a new site agree on it before this one serves clients. Waits for all of them without a limit: a
 * majority alone cannot know which group the others have committed to.
 */
public final class SiteFounding {

    /** Long enough to hear from a running site that lists this broker as a member: it calls several times a second. */
    private static final Duration LISTEN = Duration.ofSeconds(3);
    /** The same on loopback, where no packet is lost. */
    private static final Duration LISTEN_ON_LOOPBACK = Duration.ofSeconds(1);

    private static final Duration ROUND = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(1);
    /** Time for the others to learn from this broker that the site is founded; without it they would learn it later. */
    private static final Duration LINGER = Duration.ofSeconds(1);
    /**
     * Time for the others to learn why the site is not founded: no broker would tell them later, and they would wait.
     */
    private static final Duration MIN_LINGER_REFUSED = Duration.ofSeconds(2);

    private static final Duration LINGER_REFUSED = Duration.ofSeconds(8);

    private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(SiteFounding.class);

    private final PeerGroup group;
    private final Founding founding;
    private final FoundingLink link;
    private final Duration listen;
    private final long begun = System.nanoTime();
    private final Map<String, String> missing = new ConcurrentHashMap<>();
    private long lastLogged = begun - LOG_INTERVAL.toNanos();

    private SiteFounding(PeerGroup group, Founding founding, FoundingLink link) throws IOException {
        this.listen =
                group.bindAddress(group.listening().peerAddress()).getAddress().isLoopbackAddress()
                        ? LISTEN_ON_LOOPBACK
                        : LISTEN;
        this.group = group;
        this.founding = founding;
        this.link = link;
    }

    /**
     * Founds the site if it is not founded yet. Returns when it is.
     *
     * @throws IOException when the brokers do not agree; says what each was told
     */
    public static void complete(ReplicationSettings replication, PeerChannels channels) throws IOException {
        PeerGroup group = replication.group();
        Optional<FoundingDirectory> directory = FoundingDirectory.of(group, replication.storage());
        if (directory.isEmpty()) {
            return;
        }
        Founding founding = new Founding(
                group.site().value(),
                group.self().value(),
                group.peers().stream()
                        .map(Peer::id)
                        .sorted()
                        .map(BrokerId::value)
                        .toList(),
                directory.get());
        FoundingPort port = FoundingPort.open(group, founding);
        try (port) {
            new SiteFounding(group, founding, new FoundingLink(channels)).run();
        }
    }

    private void run() throws IOException {
        while (!founding.isFounded() && founding.refusal().isEmpty()) {
            Map<String, Founder> others = compare();
            if (since(begun).compareTo(listen) >= 0) {
                founding.advance(others);
                tellOfMissing();
            }
            pause();
        }
        linger();
        if (founding.refusal().isPresent()) {
            throw new IOException(founding.refusal().get());
        }
        LOG.info(
                "site {} was created with the brokers {}",
                group.site(),
                founding.self().founders());
    }

    private void linger() throws IOException {
        boolean isRefused = founding.refusal().isPresent();
        Duration min = isRefused ? MIN_LINGER_REFUSED : Duration.ZERO;
        Duration max = isRefused ? LINGER_REFUSED : LINGER;
        long end = System.nanoTime();
        boolean areDone = compare().values().stream().allMatch(SiteFounding::isDone);
        while (since(end).compareTo(areDone ? min : max) < 0) {
            pause();
            areDone = compare().values().stream().allMatch(SiteFounding::isDone);
        }
    }

    private static boolean isDone(Founder other) {
        return other.founded() || other.refusal().isPresent();
    }

    /** Exchanges founder data with each of the others. */
    private Map<String, Founder> compare() {
        Map<String, Founder> heard = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> asked = group.peers().stream()
                .filter(other -> !other.id().equals(group.self()))
                .map(other -> link.compare(other, founding.self(), ANSWER)
                        .<Void>handle((answer, failure) -> {
                            if (failure == null) {
                                missing.remove(other.id().value());
                                heard(other, answer, heard);
                            } else {
                                missing.put(other.id().value(), PeerFailureText.why(failure));
                            }
                            return null;
                        })
                        .toCompletableFuture())
                .toList();
        asked.forEach(CompletableFuture::join);
        return heard;
    }

    private void heard(Peer asked, Founder answer, Map<String, Founder> heard) {
        if (answer.site().equals(group.site().value())
                && answer.id().equals(asked.id().value())) {
            heard.put(answer.id(), answer);
        } else {
            founding.mistaken(asked.id().value(), asked.peerAddress(), answer);
        }
    }

    private void tellOfMissing() {
        if (missing.isEmpty() || since(lastLogged).compareTo(LOG_INTERVAL) < 0) {
            return;
        }
        lastLogged = System.nanoTime();
        String text = "site " + group.site() + " starts when all its brokers are up: ";
        text += String.join(
                "; ",
                new TreeMap<>(missing)
                        .entrySet().stream()
                                .map(other -> "broker " + other.getKey() + " " + other.getValue())
                                .toList());
        LOG.warn("{}", text);
        // An operator who starts the brokers one after the other must be able to continue with the next one.
        ServiceManager.ready(text);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static void pause() throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(ROUND.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the site was being created");
        }
    }
}
