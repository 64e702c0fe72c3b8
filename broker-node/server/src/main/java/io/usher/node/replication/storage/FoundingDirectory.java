package io.usher.node.replication.storage;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.founding.Ballot;
import io.usher.node.replication.Peer;
import io.usher.node.replication.PeerGroup;
import io.usher.node.replication.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The storage directory of a broker whose site is yet to be founded; nothing is written before the broker has committed
 * to a group.
 */
public final class FoundingDirectory implements Ballot {

    private final PeerGroup group;
    private final StorageSettings settings;
    private StorageIdentity identity;

    private FoundingDirectory(PeerGroup group, StorageSettings settings, StorageIdentity identity) {
        this.group = group;
        this.settings = settings;
        this.identity = identity;
    }

    /**
     * Examines a directory.
     *
     * @return empty when its site was founded before, or is not to be founded
     * @throws IOException when it cannot be read, is another broker's, or has promised to found a site with others
     */
    public static Optional<FoundingDirectory> of(PeerGroup group, StorageSettings settings) throws IOException {
        Path file = settings.directory().resolve(StorageDirectory.IDENTITY);
        if (!Files.exists(file)) {
            if (!settings.firstStart()) {
                // Such a directory is refused when it is opened.
                return Optional.empty();
            }
            StorageIdentity empty = StorageIdentity.create(group.site(), group.self(), false, Optional.empty());
            return Optional.of(new FoundingDirectory(group, settings, empty));
        }
        StorageIdentity identity = StorageIdentity.parse(Files.readAllBytes(file), file);
        StorageConditions.requireOwn(settings.directory(), identity, group);
        if (!identity.isUndecided()) {
            return Optional.empty();
        }
        FoundingDirectory directory = new FoundingDirectory(group, settings, identity);
        directory.requireSameFounders();
        return Optional.of(directory);
    }

    /** The other founders may have founded the site since, and count on this broker. */
    private void requireSameFounders() throws StorageRefusedException {
        Optional<List<BrokerId>> before = identity.agreement().map(GroupAgreement::founders);
        if (before.isPresent() && !before.get().equals(founders())) {
            throw new StorageRefusedException("broker " + group.self() + " has already agreed to create site "
                    + group.site() + " with the brokers " + before.get() + ", but is now configured with " + founders()
                    + ". Restore the previous list. If none of those brokers has ever served, empty "
                    + settings.directory() + " on each of them and begin again");
        }
    }

    private List<BrokerId> founders() {
        return group.peers().stream().map(Peer::id).sorted().toList();
    }

    @Override
    public UUID storage() {
        return identity.storage();
    }

    @Override
    public Optional<String> origin() {
        return identity.origin().map(SiteOrigin::toString);
    }

    @Override
    public Optional<UUID> promised() {
        return identity.agreement().map(GroupAgreement::group);
    }

    @Override
    public void promise(UUID raftGroup) throws IOException {
        write(new GroupAgreement(founders(), raftGroup, false));
    }

    @Override
    public void complete() throws IOException {
        write(new GroupAgreement(founders(), promised().orElseThrow(), true));
    }

    private void write(GroupAgreement agreement) throws IOException {
        StorageDirectory.make(settings.directory());
        Path root = settings.directory().toRealPath();
        StorageLock lock = StorageLock.take(root);
        try {
            if (!Files.exists(root.resolve(StorageDirectory.IDENTITY))) {
                StorageConditions.requireEmpty(root);
            }
            StorageConditions.requireFreeSpace(root, settings.minimumFreeBytes());
            StorageIdentity next = identity.with(agreement);
            StorageDirectory.writeIdentity(root, next);
            identity = next;
        } finally {
            lock.close();
        }
    }
}
