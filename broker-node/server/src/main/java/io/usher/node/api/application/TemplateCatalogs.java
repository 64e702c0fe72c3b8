package io.usher.node.api.application;

import com.google.common.hash.Hashing;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.Rollout;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.state.BrokerView;
import io.usher.node.api.application.TemplateCatalog.CatalogKey;
import io.usher.node.files.AtomicFile;
import io.usher.proto.v1.StoredCatalog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The applications of templates that this broker knows, a file for each version. No decision depends on them, and any
 * clone can supply them again, so they are in neither the log nor backups. Icons stay on the disk. Thread-safe.
 */
public final class TemplateCatalogs {
    private static final Logger LOG = LoggerFactory.getLogger(TemplateCatalogs.class);
    private static final String DIRECTORY = "template-applications";

    private final Path directory;
    private final Executor disk;
    private final Map<CatalogKey, TemplateCatalog> known = new ConcurrentHashMap<>();

    /** Knows nothing until {@link #load}. */
    public TemplateCatalogs(Path storage, Executor disk) {
        this.directory = storage.resolve(DIRECTORY);
        this.disk = disk;
    }

    /** Reads the files, and deletes those that are damaged or incomplete. */
    public void load() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Optional<StoredCatalog> stored = read(file);
                if (stored.isPresent()) {
                    known.put(CatalogKey.of(stored.get()), new TemplateCatalog(stored.get()));
                } else if (Files.isRegularFile(file)) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Returns the catalog with its icons, if it is newer than the revision. */
    public CompletionStage<Optional<StoredCatalog>> whole(PoolId pool, Machine template, long revision) {
        CatalogKey key = new CatalogKey(pool, template);
        return find(key).filter(found -> found.revision() > revision).isPresent()
                ? CompletableFuture.supplyAsync(() -> read(fileOf(key)), disk)
                : CompletableFuture.completedFuture(Optional.empty());
    }

    Optional<TemplateCatalog> find(CatalogKey key) {
        return Optional.ofNullable(known.get(key));
    }

    Set<CatalogKey> keys() {
        return Set.copyOf(known.keySet());
    }

    /** Returns the template that answers for a host whose clone is switched off, or is yet to be created. */
    static Optional<CatalogKey> standInFor(BrokerView view, Host host) {
        if (!host.isFromTemplate() || host.isUp() || host.isLost()) {
            return Optional.empty();
        }
        Rollout rollout = view.pool(host.pool()).orElseThrow().rollout();
        return host.cloned()
                .map(HostClone::template)
                .or(() -> rollout.inUse().findFirst().map(TemplateVersion::template))
                .map(template -> new CatalogKey(host.pool(), template));
    }

    /** Blocks on the disk. */
    void put(StoredCatalog stored) throws IOException {
        CatalogKey key = CatalogKey.of(stored);
        Files.createDirectories(directory);
        AtomicFile.replaceDurably(fileOf(key), temporary -> Files.write(temporary, stored.toByteArray()));
        known.put(key, new TemplateCatalog(stored));
    }

    /** Blocks on the disk. */
    void remove(CatalogKey key) throws IOException {
        known.remove(key);
        Files.deleteIfExists(fileOf(key));
    }

    private Optional<StoredCatalog> read(Path file) {
        try {
            return Optional.of(StoredCatalog.parseFrom(Files.readAllBytes(file)))
                    .filter(stored -> fileOf(CatalogKey.of(stored)).equals(file));
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read {}; a clone or another broker will replace it: {}", file, e.toString());
            return Optional.empty();
        }
    }

    /** The two ids can be too long for a file name. */
    private Path fileOf(CatalogKey key) {
        return directory.resolve(Hashing.sha256()
                .hashString(key.pool() + " " + key.template(), StandardCharsets.UTF_8)
                .toString());
    }
}
