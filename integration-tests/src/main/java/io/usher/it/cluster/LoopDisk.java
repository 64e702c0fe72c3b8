package io.usher.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A small disk in a file, with a file system of its own, that can hang, fill up, fail and lose power. Needs root. One
 * thread at a time.
 */
public final class LoopDisk implements AutoCloseable {

    private static final long BYTES = 256L << 20;
    private static final long LIMIT_SECONDS = 30;

    private static final String FILLER = "filler";
    private static final int BLOCK_BYTES = 4096;
    private static final int ATTEMPTS = 1_000;
    /** The last part of the disk is filled block by block: some segments of a log. */
    private static final long LEFT_TO_OTHERS = 24 << 20;
    /** Space that the file system reserves. */
    private static final long FEW_BYTES = 64 << 10;

    private final Path image;
    private final Path mountPoint;
    private final Thread atTheEnd = new Thread(this::abandon, "unmount-disk");
    private volatile boolean frozen;
    private volatile boolean failing;

    private LoopDisk(Path image, Path mountPoint) {
        this.image = image;
        this.mountPoint = mountPoint;
        Runtime.getRuntime().addShutdownHook(atTheEnd);
    }

    /** Whether this machine and user can create such a disk. */
    static boolean arePossible(Path folder) {
        if (!"root".equals(System.getProperty("user.name"))) {
            return false;
        }
        Path image = folder.resolve("probe.img");
        try {
            Files.createDirectories(folder);
            mount(image, folder.resolve("probe")).close();
            return true;
        } catch (IllegalStateException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates and mounts a disk. */
    static LoopDisk mount(Path image, Path mountPoint) {
        try {
            Files.createDirectories(mountPoint);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        format(image);
        attach(image, mountPoint);
        return new LoopDisk(image, mountPoint);
    }

    private static void format(Path image) {
        run("truncate", "-s", Long.toString(BYTES), image.toString());
        run("mkfs.ext4", "-q", "-F", image.toString());
    }

    /** Without {@code noauto_da_alloc}, ext4 would hide a missing fsync before a rename. */
    private static void attach(Path image, Path mountPoint) {
        run("mount", "-o", "loop,noauto_da_alloc,errors=remount-ro", image.toString(), mountPoint.toString());
    }

    /** Whether {@link #failWrites} works in this folder. Not every file system protects a file that is open. */
    static boolean canFail(Path folder) {
        if (!arePossible(folder)) {
            return false;
        }
        Path probe = folder.resolve("probe.img");
        try (FileChannel open = FileChannel.open(probe, StandardOpenOption.WRITE)) {
            run("chattr", "+i", probe.toString());
            try {
                open.write(ByteBuffer.allocate(1));
                return false;
            } catch (IOException e) {
                return true;
            } finally {
                run("chattr", "-i", probe.toString());
            }
        } catch (IllegalStateException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * From now on no write reaches the disk, and fsync fails with an I/O error: the image becomes immutable, so the
     * loop device cannot write to it. What was written and not synced remains only in the page cache.
     */
    public void failWrites() {
        failing = true;
        run("chattr", "+i", image.toString());
    }

    /** Lets writes reach the disk again. The file system may have become read-only. */
    public void acceptWrites() {
        if (failing) {
            run("chattr", "-i", image.toString());
            failing = false;
        }
    }

    /** Mounts the disk again, as after a power cut: all that is only in the page cache is lost. It must be unused. */
    public void powerCycle() {
        Path synced = image.resolveSibling(image.getFileName() + ".synced");
        failWrites();
        run("cp", "--sparse=always", image.toString(), synced.toString());
        acceptWrites();
        replaceWith(synced);
    }

    /** Copies the disk as it is at one moment, like a snapshot of a virtual machine's disk. */
    public void copyTo(Path copy) {
        freeze();
        run("cp", "--sparse=always", image.toString(), copy.toString());
        thaw();
    }

    /**
     * Replaces the disk, which must be unused, with another image. Mounting the same file again would not do: a mount
     * namespace that was created meanwhile keeps the old file system alive, with its page cache and its errors.
     */
    public void replaceWith(Path copy) {
        detach();
        run("mv", copy.toString(), image.toString());
        attach(image, mountPoint);
    }

    /** Makes the disk empty. It must be unused. */
    public void erase() {
        Path empty = image.resolveSibling(image.getFileName() + ".empty");
        format(empty);
        replaceWith(empty);
    }

    /** Processes that have just ended may still hold files of the disk. */
    private void detach() {
        Waiting.until("an unused disk", Duration.ofSeconds(LIMIT_SECONDS), this::unmounted);
    }

    /** Freezes the disk. */
    void freeze() {
        run("fsfreeze", "--freeze", mountPoint.toString());
        frozen = true;
    }

    /** Thaws the disk. */
    void thaw() {
        if (frozen) {
            run("fsfreeze", "--unfreeze", mountPoint.toString());
            frozen = false;
        }
    }

    /** Fills the disk, down to the last block. */
    void fill() {
        try {
            long free = Files.getFileStore(mountPoint).getUnallocatedSpace();
            // A broker allocates space for its log in advance, and may do so between the check and the write.
            run("fallocate", "--length", Long.toString(free - LEFT_TO_OTHERS), filler().toString());
            takeTheRest();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The broker may free some space meanwhile, which is filled, too. */
    private void takeTheRest() throws IOException {
        Optional<IOException> last = Optional.empty();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            last = Optional.of(writeUntilItFails());
            // Some free blocks are reserved, and do not count as usable.
            if (Files.getFileStore(mountPoint).getUsableSpace() <= FEW_BYTES) {
                return;
            }
        }
        throw last.orElseThrow();
    }

    private IOException writeUntilItFails() {
        try (FileChannel channel = FileChannel.open(filler(), StandardOpenOption.APPEND)) {
            ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
            while (channel.write(block.rewind()) == BLOCK_BYTES) {
                // Writes until no block is left.
            }
            return new IOException("a block was written in part");
        } catch (IOException e) {
            return e;
        }
    }

    /** Frees the space that {@link #fill} has taken. */
    void makeRoom() {
        try {
            Files.deleteIfExists(filler());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path filler() {
        return mountPoint.resolve(FILLER);
    }

    private static void run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IllegalStateException("expected " + List.of(command) + " to work, it said: " + output);
            }
        } catch (IOException e) {
            throw new IllegalStateException("expected to be able to run " + List.of(command), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + List.of(command), e);
        }
    }

    @Override
    public void close() {
        thaw();
        acceptWrites();
        detach();
        Runtime.getRuntime().removeShutdownHook(atTheEnd);
    }

    /**
     * An aborted run leaves nothing mounted: the file system is detached when the last process has closed its files.
     */
    private void abandon() {
        thaw();
        acceptWrites();
        run("umount", "--lazy", mountPoint.toString());
    }

    private boolean unmounted() {
        try {
            run("umount", mountPoint.toString());
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
