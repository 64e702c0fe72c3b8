package io.usher.node.replication.storage;

import io.usher.node.replication.PeerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the conditions under which a broker may use a storage directory. */
final class StorageConditions {

    /** The folder that the root of a file system has from the start. It belongs to root. */
    static final String LOST_AND_FOUND = "lost+found";

    private static final Set<String> INNOCENT =
            Set.of(StorageLock.FILE, LOST_AND_FOUND, StorageDirectory.IDENTITY + DurableFile.TEMPORARY);

    private StorageConditions() {}

    static void requireEmpty(Path root) throws IOException {
        try (Stream<Path> list = Files.list(root)) {
            List<String> strange = list.map(path -> path.getFileName().toString())
                    .filter(name -> !INNOCENT.contains(name))
                    .sorted()
                    .limit(5)
                    .toList();
            if (!strange.isEmpty()) {
                throw new StorageRefusedException("storage directory " + root
                        + " must be empty or contain a broker's data, found " + strange
                        + (strange.equals(List.of(StorageDirectory.RESTORED))
                                ? "; this is left over from an interrupted restore: delete it and restore again"
                                : "; give this broker a directory of its own"));
            }
        }
    }

    static void requireOwn(Path root, StorageIdentity identity, PeerGroup group) throws StorageRefusedException {
        if (!identity.site().equals(group.site()) || !identity.broker().equals(group.self())) {
            throw new StorageRefusedException("storage directory " + root + " must belong to broker " + group.self()
                    + " of site " + group.site() + ", found broker " + identity.broker() + " of site " + identity.site()
                    + "; correct the directory or the ids in the configuration");
        }
    }

    static void requireFreeSpace(Path root, long minimum) throws IOException {
        long free = freeBytes(root);
        if (free < minimum) {
            throw new StorageRefusedException("storage directory " + root + " must have " + minimum
                    + " bytes of free space, found " + free + "; free some space first");
        }
    }

    /** The free space of the disk. Java's file stores would look for the mount, which cannot be found in a chroot. */
    static long freeBytes(Path root) {
        return root.toFile().getUsableSpace();
    }

    static StorageRefusedException emptyRefusal(Path root, PeerGroup group) {
        return new StorageRefusedException("storage directory " + root + " is empty. If broker " + group.self()
                + " has never run in site " + group.site() + ", start it with --storage-first-start (for a service,"
                + " USHER_STORAGE_FIRST_START=true), or with --join to join an existing site. If it has, it must not"
                + " rejoin under this id: it has lost its votes and the entries it acknowledged. Check that the"
                + " right disk is mounted, or remove the broker from the site and add it under another id");
    }
}
