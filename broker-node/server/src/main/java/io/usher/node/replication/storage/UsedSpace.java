package io.usher.node.replication.storage;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Sums the sizes of files. Files that disappear meanwhile, such as a purged log, do not count; nor do the file system's
 * own directories at its root, which may be closed to this process.
 */
final class UsedSpace extends SimpleFileVisitor<Path> {
    private long bytes;

    long bytes() {
        return bytes;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile()) {
            bytes += attributes.size();
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
        boolean isOfTheDisk = file.endsWith(StorageConditions.LOST_AND_FOUND);
        if (isOfTheDisk || cause instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw cause;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, IOException cause) throws IOException {
        if (cause == null || cause instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw cause;
    }
}
