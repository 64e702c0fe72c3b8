package io.usher.node.rotation;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.decide.authority.Holders;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.state.BrokerView;
import io.usher.node.pki.AuthorityBundle;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.pki.RotationFiles;
import io.usher.node.pki.RotationFiles.Fingerprints;
import io.usher.node.pki.Succession;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.process.FailureWords;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.tls.ReloadedTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings the files of this broker, and whom it accepts, to the phase of a rotation that the log has. Thread-safe. */
public final class LocalRotation {

    private static final Duration TIME = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(LocalRotation.class);

    private final ReplicatedBroker log;
    private final TlsDirectory directory;
    private final Executor disk;
    private volatile ForgeryCheck forgeries = ForgeryCheck.NONE;
    private volatile boolean isCurrent;
    /** Spares the disk while a phase lasts. */
    private volatile Optional<AdvanceRotation> completed = Optional.empty();

    /**
     * Looks after one directory.
     *
     * @param disk runs everything that writes to the directory, one task at a time
     */
    public LocalRotation(ReplicatedBroker log, TlsDirectory directory, Executor disk) {
        this.log = log;
        this.directory = directory;
        this.disk = disk;
        this.isCurrent = !RotationFiles.isRotating(directory);
    }

    /** @param known empty outside a rotation */
    private record Agreed(Optional<Rotation> inProgress, Set<ShownHolder> known) {

        static Agreed of(BrokerView view) {
            Optional<Rotation> rotation = view.security().rotations().inProgress();
            return new Agreed(
                    rotation,
                    rotation.isEmpty()
                            ? Set.of()
                            : new Holders(view, view.now())
                                    .known().stream().map(ShownHolder::of).collect(Collectors.toSet()));
        }
    }

    /** Whether the certificate of a connection is from an outgoing CA, for a holder that the site does not know. */
    public boolean refuses(SSLSession session) {
        return forgeries.refuses(session);
    }

    /** False from a start during a rotation until {@link #refuses} knows of it. */
    public boolean isCurrent() {
        return isCurrent;
    }

    /**
     * Takes note of the holders that this broker's state has.
     *
     * @param hasCaughtUp whether that state has everything that was committed before the broker started
     * @return whether a rotation is in progress
     */
    CompletionStage<Boolean> look(BooleanSupplier hasCaughtUp) {
        boolean isCertain = hasCaughtUp.getAsBoolean();
        return log.read(Freshness.STALE, Deadline.after(TIME), Agreed::of).thenCompose(found -> {
            boolean isRotating = found.value().inProgress().isPresent();
            CompletionStage<Void> guarded = isRotating || forgeries.isActive()
                    ? CompletableFuture.runAsync(() -> guard(found.value()), disk)
                    : CompletableFuture.completedFuture(null);
            return guarded.thenApply(done -> {
                if (isCertain) {
                    isCurrent = true;
                }
                return isRotating;
            });
        });
    }

    private void guard(Agreed agreed) {
        try {
            List<X509Certificate> outgoing = AuthorityBundle.read(directory.authority()).own().stream()
                    .filter(authority -> isOutgoing(agreed.inProgress(), authority))
                    .toList();
            forgeries = forgeries.updated(outgoing, agreed.known());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the rotation in progress replaces one of the site's CAs. */
    public static boolean isOutgoing(Optional<Rotation> inProgress, X509Certificate authority) {
        return inProgress.isPresent()
                && inProgress
                        .flatMap(Rotation::authorities)
                        .filter(next ->
                                List.of(next.forClients(), next.forBrokers()).contains(Succession.sha256(authority)))
                        .isEmpty();
    }

    /**
     * Completes the present phase, and any earlier one that this broker has missed.
     *
     * @param keys from the primary; they count only if they are those that the log names
     */
    public CompletionStage<BrokerProgress> complete(Optional<AuthorityCopy> keys) {
        return log.read(Freshness.LINEARIZABLE, Deadline.after(TIME), Agreed::of)
                .thenApplyAsync(found -> complete(found.value(), keys), disk);
    }

    private BrokerProgress complete(Agreed agreed, Optional<AuthorityCopy> keys) {
        Optional<AdvanceRotation> wanted = agreed.inProgress().flatMap(LocalRotation::completion);
        if (wanted.isEmpty()) {
            return BrokerProgress.WITHOUT_KEYS;
        }
        try {
            if (!wanted.equals(completed)) {
                guard(agreed);
                RotationFiles files = files(wanted.get().authorities());
                if (keys.isPresent() && !files.hasKeys()) {
                    files.receive(keys.get());
                }
                if (!files.hasKeys()) {
                    return BrokerProgress.WITHOUT_KEYS;
                }
                takeSteps(files, wanted.get().completed());
                completed = wanted;
            }
            return new BrokerProgress(wanted, "");
        } catch (IOException e) {
            return BrokerProgress.failed("cannot update " + directory.path() + ": " + FailureWords.of(e));
        }
    }

    /** The command that ends the present phase; empty until there are new CAs. */
    public static Optional<AdvanceRotation> completion(Rotation rotation) {
        return rotation.authorities().map(next -> new AdvanceRotation(next, rotation.phase()));
    }

    private RotationFiles files(NewAuthorities next) {
        return new RotationFiles(directory, new Fingerprints(next.forClients(), next.forBrokers()));
    }

    private static void takeSteps(RotationFiles files, RotationPhase phase) throws IOException {
        Instant now = Instant.now();
        files.trustBoth();
        if (phase.hasReached(RotationPhase.BROKERS)) {
            files.showToBrokers(now);
        }
        if (phase.hasReached(RotationPhase.CLIENTS)) {
            files.issueToClients();
        }
        if (phase.hasReached(RotationPhase.SWITCH)) {
            files.showToClients(now);
        }
        if (phase.hasReached(RotationPhase.DROP)) {
            files.dropOld();
        }
        ReloadedTls.reloadAll();
        LOG.info("completed the phase {} of the CA rotation", phase);
    }

    /** Creates new CAs if the rotation has none yet, or only some that were lost with an earlier primary. */
    CompletionStage<Optional<NewAuthorities>> createIfMissing(Rotation rotation) {
        return onDisk(() -> {
            Optional<NewAuthorities> named = rotation.authorities();
            if (rotation.phase() != RotationPhase.TRUST
                    || (named.isPresent() && files(named.get()).hasKeys())) {
                return Optional.empty();
            }
            completed = Optional.empty();
            Fingerprints made = RotationFiles.create(directory, Instant.now());
            return Optional.of(new NewAuthorities(made.authority(), made.brokersAuthority()));
        });
    }

    CompletionStage<Optional<AuthorityCopy>> copy(NewAuthorities next) {
        return onDisk(() -> files(next).copy());
    }

    private interface DiskWork<T> {
        T run() throws IOException;
    }

    private <T> CompletionStage<T> onDisk(DiskWork<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.run();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                disk);
    }
}
