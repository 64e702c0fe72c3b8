package io.usher.node.api;

import com.google.common.io.MoreFiles;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.api.call.Calls;
import io.usher.node.api.report.ReportGrpc;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.LogObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** An access record in a temporary directory. */
public final class SampleRecord implements AutoCloseable {
    private final Path directory;
    private final AccessRecord record;
    private volatile boolean isDiskFull;
    private volatile boolean isCopying;

    public SampleRecord() {
        try {
            directory = Files.createTempDirectory("usher-access-record");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        record = new AccessRecord(directory, () -> isDiskFull ? 0 : Long.MAX_VALUE);
    }

    /** Records what a broker does from now on, and returns the service that reports it. */
    public ReportGrpc service(Calls calls, LocalReplicatedBroker broker) {
        broker.observe(record);
        return new ReportGrpc(calls, record, gap -> !isCopying);
    }

    /** Lets the record learn of some commands only by a snapshot. */
    void miss(LocalReplicatedBroker broker, Runnable commands) {
        broker.observe(LogObserver.NONE);
        commands.run();
        record.restored(broker.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(5)), view -> view)
                .toCompletableFuture()
                .join()
                .value());
        broker.observe(record);
    }

    void setDiskFull(boolean isFull) {
        isDiskFull = isFull;
    }

    void setCopying(boolean copying) {
        isCopying = copying;
    }

    @Override
    public void close() {
        record.close();
        try {
            MoreFiles.deleteRecursively(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
