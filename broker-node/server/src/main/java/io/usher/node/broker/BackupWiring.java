package io.usher.node.broker;

import io.usher.core.model.broker.SiteId;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.api.BackupGrpc;
import io.usher.node.api.backup.BackupStarts;
import io.usher.node.api.backup.BackupStatuses;
import io.usher.node.api.call.Calls;
import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.BackupDirectory;
import io.usher.node.backup.BackupSchedule;
import io.usher.node.backup.BackupWriter;
import io.usher.node.backup.BrokerMachine;
import io.usher.node.backup.ScheduledBackups;
import io.usher.node.backup.SiteFiles;
import io.usher.node.backup.UpgradeBackup;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.peer.BackupLink;
import io.usher.node.pki.Passphrase;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.siteconfig.section.BackupSection;
import io.usher.node.wire.CallFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Connects scheduled backups with the site's configuration, the disk, the API and the other brokers. */
record BackupWiring(BrokerServices.Foundation parts, ScheduledBackups backups, Executor worker) {

    private static final Duration TICK = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Follows the schedule from now on. */
    static BackupWiring begin(BrokerServices.Foundation parts, BrokerThreads threads, CloseStack open) {
        ConfigStore store = SiteConfigWiring.store(parts.config(), parts.replication(), parts.channels(), threads);
        // Its own thread, since a backup's disk may hang without any harm to the broker.
        ExecutorService worker = Executors.newSingleThreadExecutor(
                DaemonThreads.named(parts.config().siteId() + "/backups"));
        open.addAll(worker::shutdownNow);
        ScheduledBackups backups = new ScheduledBackups(
                new SiteSource(parts.replication(), store, parts.record()),
                writer(parts.config()),
                InstantSource.system(),
                worker);
        Runnable tick = () -> parts.replication()
                .read(Freshness.STALE, Deadline.after(TICK), BackupWiring::settings)
                .thenAccept(found -> backups.tick(found.value()));
        threads.repeat(TICK, tick);
        return new BackupWiring(parts, backups, worker);
    }

    private static Optional<?> settings(BrokerView view) {
        return view.site().isPresent() && BackupStatuses.isScheduled(view)
                ? Optional.of(view.config().changed())
                : Optional.empty();
    }

    /** Like the access record, backups leave twice the space that a broker needs to start. */
    private static BackupWriter writer(ServerConfig config) {
        Path storage = config.storage().directory().toAbsolutePath().normalize();
        BackupDirectory directory = new BackupDirectory(
                BackupDirectory.placeFor(storage),
                new SiteId(config.siteId()),
                config.brokerId(),
                2 * config.storage().minimumFreeBytes());
        Optional<BrokerMachine> machine = config.security()
                .tlsDirectory()
                .flatMap(certificates -> SiteFiles.around(storage, certificates.toAbsolutePath()))
                .map(files -> new BrokerMachine(
                        config.brokerId(), config.api().listen(), config.api().advertise(), files));
        return new BackupWriter(directory, BackupArchive.recordIn(storage), machine, Passphrase.ITERATIONS);
    }

    /** Saves the state into the storage directory, the one place that every broker can write to. */
    CompletionStage<Path> saveBeforeUpgrade() {
        ServerConfig config = parts.config();
        UpgradeBackup backup = new UpgradeBackup(new BackupDirectory(
                config.storage().directory(),
                new SiteId(config.siteId()),
                config.brokerId(),
                config.storage().minimumFreeBytes()));
        return parts.replication()
                .read(Freshness.LINEARIZABLE, Deadline.after(READ_TIMEOUT), BrokerView::image)
                .thenApplyAsync(
                        found -> {
                            try {
                                return backup.save(found.value());
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        worker);
    }

    BackupGrpc forClients(Calls calls) {
        return new BackupGrpc(calls, new BackupStarts(calls, backups::start, this::others));
    }

    BackupStarts forPeers(Calls calls) {
        return new BackupStarts(calls, backups::start, List::of);
    }

    private List<BackupStarts.OtherBroker> others() {
        return parts.replication().members().all().stream()
                .filter(peer -> !peer.id().value().equals(parts.config().brokerId()))
                .<BackupStarts.OtherBroker>map(peer -> new BackupLink(peer, parts.channels()))
                .toList();
    }

    private record SiteSource(ReplicatedBroker broker, ConfigStore store, AccessRecord record)
            implements ScheduledBackups.Source {
        @Override
        public Optional<BackupSchedule> schedule() throws IOException {
            return BackupSchedule.of(await(store.read(BackupSection.SECTION, Freshness.LINEARIZABLE)));
        }

        @Override
        public StateImage image() throws IOException {
            StateImage image = await(
                            broker.read(Freshness.LINEARIZABLE, Deadline.after(READ_TIMEOUT), BrokerView::image))
                    .value();
            record.save();
            return image;
        }

        private static <T> T await(CompletionStage<T> read) throws IOException {
            try {
                return read.toCompletableFuture().join();
            } catch (CompletionException e) {
                throw new IOException("cannot read the site's state: " + CallFailures.plainText(e), e);
            }
        }
    }
}
