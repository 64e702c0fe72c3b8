package io.usher.node.accessrecord;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.ByteStreams;
import io.usher.node.replication.storage.DurableFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a record into the archive of a backup, and back. Files only grow, so their parts up to the {@link Checkpoint}
 * can be read while a broker writes. Damage to the record must not cost the site its backup or its restore: what cannot
 * be copied becomes a gap, which reports name.
 *
 * @param root the directory of the record
 */
public record RecordCopy(Path root) {
    /** Before compression. About a million events. */
    public static final long MAX_BYTES = 128 << 20;

    private static final int MAX_CHECKPOINT_BYTES = 4 << 20;
    private static final String FOLDER = "access-record/";
    private static final Logger LOG = LoggerFactory.getLogger(RecordCopy.class);

    /** Adds the newest days that fit into this size, and into {@link #MAX_BYTES}. */
    public void addTo(ZipOutputStream zip, long maxBytes) throws IOException {
        if (Files.notExists(root)) {
            return;
        }
        Optional<Contents> saved;
        try (InputStream in = open(Checkpoint.NAME)) {
            saved = Checkpoint.parse(in.readNBytes(MAX_CHECKPOINT_BYTES));
        }
        if (saved.isEmpty()) {
            LOG.warn("the backup lacks the access record, because the checkpoint in {} is missing or damaged", root);
            return;
        }
        Contents contents = saved.get().newest(Math.min(maxBytes, MAX_BYTES));
        zip.putNextEntry(new ZipEntry(FOLDER + Checkpoint.NAME));
        zip.write(Checkpoint.bytes(contents));
        for (DayFile file : contents.files()) {
            zip.putNextEntry(new ZipEntry(FOLDER + file.name()));
            try (InputStream in = open(file.name())) {
                ByteStreams.limit(in, file.bytes()).transferTo(zip);
            }
        }
    }

    /** A day may just have expired. Follows no link, since root also reads this directory of the broker's user. */
    private InputStream open(String name) throws IOException {
        Path file = root.resolve(name);
        return Files.isRegularFile(file, NOFOLLOW_LINKS)
                ? Files.newInputStream(file, NOFOLLOW_LINKS)
                : InputStream.nullInputStream();
    }

    /** Reads the record in an archive, if it has one; throws {@link ZipException} or {@link EOFException} at damage. */
    public static void verify(ZipFile zip) throws IOException {
        for (DayFile file : contents(zip).map(Contents::files).orElse(List.of())) {
            copy(zip, file, OutputStream.nullOutputStream());
        }
    }

    /** Creates the record from an archive, if it has one. Can be repeated until a broker has started with it. */
    public void restoreFrom(ZipFile zip) throws IOException {
        Optional<Contents> contents;
        try {
            contents = contents(zip);
        } catch (ZipException | EOFException e) {
            LOG.warn("the access record in the backup is damaged, and is not restored: {}", e.getMessage());
            return;
        }
        if (contents.isPresent()) {
            RecordDirectory.create(root);
            // First, so that a broker takes the files that are missing after an interruption for gaps.
            Checkpoint.write(root.resolve(Checkpoint.NAME), contents.get());
            for (DayFile file : contents.get().files()) {
                restore(zip, file);
            }
        }
    }

    private void restore(ZipFile zip, DayFile file) throws IOException {
        try {
            DurableFile.write(root.resolve(file.name()), out -> copy(zip, file, out));
        } catch (ZipException | EOFException e) {
            LOG.warn("{} of the access record is damaged in the backup, and is not restored", file.name());
        }
    }

    /** Names and sizes come from the checkpoint, so an archive can neither write elsewhere nor fill the disk. */
    private static Optional<Contents> contents(ZipFile zip) throws IOException {
        ZipEntry entry = zip.getEntry(FOLDER + Checkpoint.NAME);
        if (entry == null) {
            return Optional.empty();
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return Optional.of(Checkpoint.parse(in.readNBytes(MAX_CHECKPOINT_BYTES))
                    .orElseThrow(() -> new ZipException(entry + " is damaged, or of a later release"))
                    .newest(MAX_BYTES));
        }
    }

    private static void copy(ZipFile zip, DayFile file, OutputStream out) throws IOException {
        ZipEntry entry = zip.getEntry(FOLDER + file.name());
        if (entry == null) {
            throw new ZipException(file.name() + " is missing");
        }
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            ByteStreams.limit(in, file.bytes()).transferTo(out);
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException(file.name() + " has a wrong checksum");
            }
        }
    }
}
