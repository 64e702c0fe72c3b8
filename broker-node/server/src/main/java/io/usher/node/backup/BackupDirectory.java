package io.usher.node.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.usher.core.model.broker.SiteId;
import io.usher.node.files.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a broker keeps its backups. It touches only files that are named after its site and its id.
 *
 * @param reserve bytes that a backup leaves free, since the Raft log may be on the same disk
 */
public record BackupDirectory(Path path, SiteId site, String broker, long reserve) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String EXTRA = "_extra";
    private static final int BUFFER_BYTES = 64 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);

    /** Writes the content of a file. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Returns the place for the backups of a storage directory: beside it, where they outlive it, or else in it, the
     * one place that every broker can write to.
     */
    public static Path placeFor(Path storage) {
        Path beside = Path.of(storage + "-backups");
        boolean isPossible = Files.exists(beside, NOFOLLOW_LINKS) || Files.isWritable(beside.resolveSibling("."));
        return isPossible ? beside : storage.resolve("backups");
    }

    private String prefix() {
        return site.value() + "_" + broker + "_";
    }

    /** Returns the backups, newest first. One from a wrong clock's future would pass for the latest, and is skipped. */
    List<StoredBackup> list(Instant now) throws IOException {
        if (Files.notExists(path)) {
            return List.of();
        }
        Pattern own = Pattern.compile(Pattern.quote(prefix()) + "(\\d{8}T\\d{6}Z)(" + EXTRA + ")?\\.backup");
        List<StoredBackup> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Matcher name = own.matcher(file.getFileName().toString());
                Optional<Instant> time = name.matches() ? time(name.group(1)) : Optional.empty();
                if (time.isPresent() && !time.get().isAfter(now) && Files.isRegularFile(file, NOFOLLOW_LINKS)) {
                    found.add(new StoredBackup(file, time.get(), name.group(2) != null, Files.size(file)));
                }
            }
        }
        found.sort(Comparator.comparing(StoredBackup::file).reversed());
        return List.copyOf(found);
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.from(TIME.parse(text)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /**
     * Deletes all but the newest backups of a kind. It goes by their number and never by their age, which a wrong clock
     * would change. The two kinds count separately, so that a series of extra backups cannot displace the daily ones.
     */
    void prune(BackupSchedule schedule, boolean isExtra, Instant now) throws IOException {
        List<StoredBackup> surplus = list(now).stream()
                .filter(backup -> backup.isExtra() == isExtra)
                .filter(backup -> schedule.passphrase().isPresent() || isWithoutPassphrase(backup))
                .skip(schedule.keep())
                .toList();
        for (StoredBackup old : surplus) {
            Files.delete(old.file());
        }
    }

    /** The others are from an earlier schedule, and may be the only copies of the keys. */
    private static boolean isWithoutPassphrase(StoredBackup backup) {
        BackupArchive archive = new BackupArchive(backup.file());
        try {
            return archive.isArchive() && !archive.hasKeys();
        } catch (IOException e) {
            LOG.warn("keeping {}, which cannot be read: {}", backup.file(), e.getMessage());
            return false;
        }
    }

    /** Returns how many more bytes backups may take; the directory exists. */
    long room() {
        return path.toFile().getUsableSpace() - reserve;
    }

    /** The name is always the same, so that the next attempt removes what a killed broker left. */
    Path partial(String kind) {
        return path.resolve("." + prefix() + kind + ".part");
    }

    /** Writes and syncs a new file that only its owner can read. */
    void write(Path file, Content content) throws IOException {
        if (!Files.isDirectory(path)) {
            Files.createDirectory(path, permissions("rwx------"));
        }
        try (FileChannel channel = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), permissions("rw-------"))) {
            OutputStream out = new BufferedOutputStream(leavingReserve(channel), BUFFER_BYTES);
            content.writeTo(out);
            out.flush();
            channel.force(true);
        }
    }

    private OutputStream leavingReserve(FileChannel channel) {
        return new FilterOutputStream(Channels.newOutputStream(channel)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (room() < length) {
                    throw new IOException("the disk of " + path + " is too full: a backup must leave " + (reserve >> 20)
                            + " MiB free; free some space");
                }
                out.write(bytes, offset, length);
            }
        };
    }

    private static FileAttribute<?> permissions(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }

    /** Gives a verified file the name of a backup, durably. */
    Path publish(Path verified, Instant time, boolean isExtra) throws IOException {
        Path file = path.resolve(prefix() + TIME.format(time) + (isExtra ? EXTRA : "") + ".backup");
        AtomicFile.rename(verified, file);
        AtomicFile.sync(path);
        return file;
    }
}
