package io.usher.node.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates or replaces a file by renaming a temporary one, so that readers see the old content or all of the new. Only
 * the durable variants also guarantee that after a power failure. A symbolic link is replaced, not followed.
 */
public final class AtomicFile {

    private static final Logger LOG = LoggerFactory.getLogger(AtomicFile.class);
    /** The default suffix of the temporary file, which a failure may leave behind. */
    private static final String SUFFIX = ".new";

    private AtomicFile() {}

    /** Creates the temporary file with its content, owner and permissions. */
    @FunctionalInterface
    public interface Creator {
        void create(Path temporary) throws IOException;
    }

    public static void replace(Path file, Creator creator) throws IOException {
        replace(file, SUFFIX, creator);
    }

    /** Concurrent writers of one file each need their own suffix. */
    public static void replace(Path file, String suffix, Creator creator) throws IOException {
        rename(createTemporary(file, suffix, creator), file);
    }

    public static void replaceDurably(Path file, Creator creator) throws IOException {
        renameDurably(createTemporary(file, SUFFIX, creator), file);
    }

    private static Path createTemporary(Path file, String suffix, Creator creator) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + suffix);
        // A leftover may have other permissions, or be a link.
        Files.deleteIfExists(temporary);
        creator.create(temporary);
        return temporary;
    }

    /**
     * Gives a temporary file the owner, group and mode of the one that it is to replace, so that the programs which
     * could read that can read this. Only root may give a file away, so others keep as much as they may.
     */
    public static void keepAccess(Path file, Path temporary) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        PosixFileAttributeView next =
                Files.getFileAttributeView(temporary, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        // Anyone can plant a file in a directory such as /tmp.
        boolean mayBePlanted = Files.getPosixFilePermissions(
                        file.toAbsolutePath().resolveSibling("."))
                .contains(PosixFilePermission.OTHERS_WRITE);
        if (mayBePlanted && !old.owner().equals(next.getOwner())) {
            return;
        }
        try {
            next.setGroup(old.group());
            next.setOwner(old.owner());
        } catch (FileSystemException e) {
            LOG.debug("{} cannot keep its owner or group: {}", file, e.toString());
        }
        // The rights of one group must not pass to another.
        if (next.readAttributes().group().equals(old.group())) {
            next.setPermissions(old.permissions());
        }
    }

    /** Replaces an existing target. Fails instead of copying if the target is on another file system. */
    public static void rename(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Syncs the source, renames it, and syncs the target's directory. */
    public static void renameDurably(Path source, Path target) throws IOException {
        // Root also writes to the directories of services, which could put a link there.
        sync(source, LinkOption.NOFOLLOW_LINKS);
        rename(source, target);
        sync(target.toAbsolutePath().resolveSibling("."));
    }

    /** Flushes the content of a file, or the entries of a directory, to disk. */
    public static void sync(Path path, OpenOption... options) throws IOException {
        try (FileChannel channel = FileChannel.open(path, options)) {
            channel.force(true);
        }
    }
}
