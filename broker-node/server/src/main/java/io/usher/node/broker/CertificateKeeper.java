package io.usher.node.broker;

import io.usher.node.broker.config.ServerConfig;
import io.usher.node.config.Address;
import io.usher.node.peer.AuthorityLink;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.Renewal;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.GroupMembers;
import io.usher.node.replication.Peer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@code tls.directory} of a broker complete: fetches the keys of the site's CA from another broker while
 * they are missing, and renews this broker's own certificates before they expire, or when its address has changed.
 * Thread-safe.
 */
final class CertificateKeeper {

    static final Duration TICK = Duration.ofSeconds(1);

    /** A certificate that is to be renewed has weeks left: once a minute is enough. */
    private static final Duration RENEWAL_PAUSE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(CertificateKeeper.class);

    private final TlsDirectory directory;
    private final ServerConfig config;
    private final Supplier<GroupMembers> members;
    private final AuthorityLink others;
    private final Executor disk;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private int asked;
    private Instant checked = Instant.MIN;

    /**
     * Keeps one directory.
     *
     * @param members of the group, who may have the keys
     * @param disk reads and writes the files
     */
    CertificateKeeper(
            TlsDirectory directory,
            ServerConfig config,
            Supplier<GroupMembers> members,
            AuthorityLink others,
            Executor disk) {
        this.directory = directory;
        this.config = config;
        this.members = members;
        this.others = others;
        this.disk = disk;
    }

    /** Checks once, unless the previous check is still running. */
    void tick() {
        if (isBusy.compareAndSet(false, true)) {
            CompletionStage<Void> looked = CompletableFuture.runAsync(() -> {}, disk)
                    .thenCompose(begun -> AuthorityFiles.areThere(directory) ? renew() : fetch());
            looked.whenComplete((done, failure) -> {
                isBusy.set(false);
                if (failure != null) {
                    LOG.debug("could not check the certificates in {}; will retry soon", directory.path(), failure);
                }
            });
        }
    }

    /** Asks one broker at a time, in turn. */
    private CompletionStage<Void> fetch() {
        List<Peer> known = members.get().all().stream()
                .filter(peer -> !peer.id().value().equals(config.brokerId()))
                .toList();
        if (known.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Peer next = known.get(Math.floorMod(asked++, known.size()));
        return others.ask(next).thenAcceptAsync(copy -> copy.ifPresent(found -> save(next, found)), disk);
    }

    private void save(Peer from, AuthorityCopy copy) {
        try {
            AuthorityFiles.save(directory, copy);
            LOG.info(
                    "received the keys of the site's CA from broker {}; this broker now issues certificates",
                    from.id());
        } catch (IOException e) {
            LOG.warn("cannot fetch the keys of the site's CA from broker {}: {}", from.id(), e.getMessage());
        }
    }

    private CompletionStage<Void> renew() {
        Instant now = Instant.now();
        // By the wall clock: when that is set, the certificates may be invalid at once.
        if (!now.isBefore(checked) && now.isBefore(checked.plus(RENEWAL_PAUSE))) {
            return CompletableFuture.completedFuture(null);
        }
        checked = now;
        try {
            Optional<SiteAuthority> authority = SiteAuthority.in(directory);
            if (authority.isPresent() && Renewal.renewBroker(directory, authority.get(), addresses(), now)) {
                LOG.info("renewed the certificates of this broker in {}", directory.path());
            }
        } catch (IOException e) {
            LOG.warn("cannot renew the certificates of this broker: {}", e.getMessage());
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Where others reach this broker by its configuration. */
    private List<String> addresses() {
        return Stream.of(
                        config.api().advertise(),
                        config.self().raft(),
                        config.self().peer())
                .filter(address -> !address.isWildcard())
                .map(Address::host)
                .distinct()
                .toList();
    }
}
