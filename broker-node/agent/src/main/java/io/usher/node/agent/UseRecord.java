package io.usher.node.agent;

import io.usher.core.model.LogPosition;
import io.usher.node.files.AtomicFile;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.HostFiles;
import io.usher.proto.v1.HostMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the agent keeps on its machine's disk for brokers that are restored or rolled back: whether the host was used,
 * by which owner, and how far the site had got. Used by the loop alone.
 */
final class UseRecord {

    private static final Logger LOG = LoggerFactory.getLogger(UseRecord.class);

    private static final String LONG_AGO = "1-0";

    /** A file that cannot be read shows that an agent has run here, so the host may have been used. */
    private static final HostMemory DAMAGED =
            HostMemory.newBuilder().setUsedIn(LONG_AGO).build();

    private final Path file;
    private final Executor disk;
    private final AtomicReference<HostMemory> saved;
    private volatile HostMemory memory;
    private String incarnation = "";

    /** @param disk runs one task at a time, and may block */
    UseRecord(Path file, Executor disk) {
        this.file = file;
        this.disk = disk;
        memory = read(file);
        saved = new AtomicReference<>(memory);
    }

    HostMemory report() {
        return memory;
    }

    /** Brokers that have taken the memory know all of it, so what they say replaces what is from a lost history. */
    void registered(ConnectResponse.Registered answer) {
        incarnation = answer.getIncarnation();
        LogPosition position = LogPosition.parse(incarnation);
        if (!answer.hasFiles()) {
            keep(seen(position));
            return;
        }
        HostMemory.Builder next = with(memory.toBuilder(), answer.getFiles()).setRevision(position.index());
        if (!memory.getUsedIn().isEmpty()
                && LogPosition.parse(memory.getUsedIn()).compareTo(position) > 0) {
            next.setUsedIn(LONG_AGO);
        }
        keep(next);
    }

    void inventoryTaken(ConnectResponse.InventoryTaken answer) {
        HostMemory.Builder next = seen(LogPosition.parse(answer.getAsOf()));
        HostFiles files = answer.getTerms().getFiles();
        boolean isCurrent = answer.getTerms().hasFiles()
                && !files.getMemoryWanted()
                && files.getRevision() >= memory.getOwnerRevision();
        keep(isCurrent ? with(next, files) : next);
    }

    /** The host has a session. */
    void used() {
        keep(incarnation.isEmpty() ? memory.toBuilder() : memory.toBuilder().setUsedIn(incarnation));
    }

    private HostMemory.Builder seen(LogPosition position) {
        return memory.toBuilder().setRevision(Math.max(memory.getRevision(), position.index()));
    }

    private static HostMemory.Builder with(HostMemory.Builder next, HostFiles files) {
        next.setOwnerRevision(files.getRevision());
        return files.hasOwner() ? next.setOwner(files.getOwner()) : next.clearOwner();
    }

    private void keep(HostMemory.Builder next) {
        HostMemory changed = next.build();
        if (!changed.equals(memory)) {
            memory = changed;
            disk.execute(this::write);
        }
    }

    private void write() {
        HostMemory latest = memory;
        try {
            if (!latest.equals(saved.get())) {
                AtomicFile.replaceDurably(file, next -> Files.write(next, latest.toByteArray()));
                saved.set(latest);
            }
        } catch (IOException e) {
            LOG.warn("cannot record in {} who has used this host: {}", file, e.toString());
        }
    }

    private static HostMemory read(Path file) {
        try {
            HostMemory found = HostMemory.parseFrom(Files.readAllBytes(file));
            var _ = found.getUsedIn().isEmpty() ? LogPosition.NONE : LogPosition.parse(found.getUsedIn());
            return found;
        } catch (NoSuchFileException e) {
            return HostMemory.getDefaultInstance();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read {}, so this host counts as used: {}", file, e.toString());
            return DAMAGED;
        }
    }
}
