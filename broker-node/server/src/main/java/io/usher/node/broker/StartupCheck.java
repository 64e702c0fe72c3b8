package io.usher.node.broker;

import io.usher.node.broker.config.PeerBroker;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.peer.JoinLink;
import io.usher.node.peer.JoinLink.Progress;
import io.usher.node.peer.PeerFailureText;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.storage.ClosedDirectory;
import io.usher.node.replication.storage.SiteOrigin;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether this broker may start. Before it fills an empty directory, it asks the site whether the id is known: a
 * broker that lost its data must not return under the same id. Before it opens a log, it asks the known brokers whether
 * the site has since moved to a different log.
 */
public final class StartupCheck {

    /** How long to wait for a site that is asked before this broker starts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration BEFORE_ASKING_AGAIN = Duration.ofMillis(500);

    private final ServerConfig config;
    private final SiteInquiry site;

    public StartupCheck(ServerConfig config, SiteInquiry site) {
        this.config = config;
        this.site = site;
    }

    /**
     * Asks the site, and prepares the directory of a broker that joins.
     *
     * @throws IOException when this broker must not start; says why and what to do
     */
    public void run(ReplicationSettings replication) throws IOException {
        ClosedDirectory directory = new ClosedDirectory(config.storage().directory());
        if (!directory.isNew()) {
            if (directory.isRestored()) {
                refuseIfAnyDoes(askBeforeNewSite(directory));
            } else {
                site.founded(directory.founders());
                // Two brokers with the abandoned log could elect one of them unnoticed.
                refuseIfAnyDoes(site.ask(
                        site.configured(),
                        withLog(directory),
                        word -> word.isSuperseded() ? word.refusal() : Optional.empty()));
            }
            return;
        }
        Optional<Address> joined = config.joinPeer();
        if (joined.isPresent()) {
            JoinLink.Word word = askUntilAnswered(joined.get());
            if (word.refusal().isPresent()) {
                throw new IOException(word.refusal().get());
            }
            StorageDirectory.join(
                    replication.group(),
                    replication.storage(),
                    word.site().origin().map(SiteOrigin::parse),
                    word.site().group().map(UUID::fromString));
        } else if (config.storage().firstStart()) {
            refuseIfAnyDoes(site.ask(site.configured(), JoinLink.Standing.FRESH, this::whyNotFirst));
        }
    }

    private JoinLink.Standing withLog(ClosedDirectory directory) throws IOException {
        JoinLink.OwnLog log = new JoinLink.OwnLog(
                directory.origin().map(SiteOrigin::toString).orElse(""),
                directory.revision(),
                directory.group().map(UUID::toString).orElse(""));
        return new JoinLink.Standing(Progress.BEGINS, founders(), Optional.of(log));
    }

    private List<String> founders() {
        return config.group().peers().stream().map(PeerBroker::id).toList();
    }

    /**
     * Asks with the log first, which shows whether the broker belongs to the site, and then as a broker without data. A
     * broker of another site that has taken over the address has nothing to say to one with a log, and is not asked
     * again.
     */
    private List<CompletableFuture<Optional<String>>> askBeforeNewSite(ClosedDirectory directory) throws IOException {
        JoinLink.Standing withLog = withLog(directory);
        return site.configured().stream()
                .map(other -> site.ask(other, withLog)
                        .thenCompose(word -> word.refusal().isEmpty()
                                        && word.site().peerAddresses().isEmpty()
                                ? CompletableFuture.completedFuture(Optional.<String>empty())
                                : site.ask(other, JoinLink.Standing.FRESH).thenApply(this::whyNoNewSite))
                        .exceptionally(failure -> Optional.empty())
                        .toCompletableFuture())
                .toList();
    }

    private static void refuseIfAnyDoes(List<CompletableFuture<Optional<String>>> asked) throws IOException {
        Optional<String> refusal =
                asked.stream().flatMap(answer -> answer.join().stream()).findFirst();
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
    }

    private JoinLink.Word askUntilAnswered(Address joined) throws IOException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return site.ask(joined.toString(), JoinLink.Standing.FRESH)
                        .toCompletableFuture()
                        .join();
            } catch (CompletionException e) {
                if (System.nanoTime() > end) {
                    throw new IOException(
                            "cannot join the site: its broker at " + joined
                                    + " (the peer port, two above the port in 'join') " + PeerFailureText.why(e),
                            e);
                }
            }
            pause();
        }
    }

    private static void pause() {
        CompletableFuture.runAsync(
                        () -> {},
                        CompletableFuture.delayedExecutor(BEFORE_ASKING_AGAIN.toMillis(), TimeUnit.MILLISECONDS))
                .join();
    }

    /**
     * Brokers that a running site does not know would elect a primary of their own, and found another site with the
     * same id.
     */
    private Optional<String> whyNotFirst(JoinLink.Word word) {
        return word.refusal()
                .or(() -> word.isOtherSite()
                        ? Optional.of("site " + config.siteId() + " is already running without broker "
                                + config.brokerId() + ": its brokers are "
                                + word.site().members()
                                + ", but this broker is configured to create it with " + founders()
                                + ". To add this broker, start it with --join instead of 'peers', then run 'usher"
                                + " broker add " + config.brokerId() + "'")
                        : Optional.empty());
    }

    /** A new site beside brokers of the old one would stop them forever, and lose everything since the backup. */
    private Optional<String> whyNoNewSite(JoinLink.Word word) {
        return whyNotFirst(word)
                .map(why -> "restoring a backup creates a new site, but other brokers of site " + config.siteId()
                        + " are running: " + why + ". You can delete what 'usher backup restore' put into "
                        + config.storage().directory()
                        + ". To restore the whole site from the backup, stop all its brokers first");
    }
}
