package io.usher.node.accessrecord;

import io.usher.core.Outcome;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Problem;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.LogObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's access record: observes the log, and is read by reports and other brokers. No failure of it stops the
 * broker. Thread-safe; the methods of the observer are for the thread that applies.
 */
public final class AccessRecord implements LogObserver, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AccessRecord.class);

    /** Some seconds of the fiercest logon storm, or ten working days of 1,000 users; about 40 MB. */
    private static final int BACKLOG_EVENTS = 100_000;

    /** Two, so that one long report does not hold up a stream. */
    private static final int READERS = 2;

    private static final int READS_WAITING = 16;

    private final Path root;
    private final Backlog backlog;
    private final Retention retention;
    private final RecordWriter writer;
    private final ExecutorService readers = DaemonThreads.onDemand("access-report", READERS, READS_WAITING);
    private final List<AccessEvent> ofEntry = new ArrayList<>();
    private boolean isEntryIncomplete;
    private volatile boolean hasBegun;

    /**
     * Touches no file before the log is observed: until then the storage directory is not this broker's.
     *
     * @param room how many more bytes the record may take on its disk
     */
    public AccessRecord(Path root, LongSupplier room) {
        this(root, room, BACKLOG_EVENTS, System::nanoTime);
    }

    AccessRecord(Path root, LongSupplier room, int backlogEvents, LongSupplier nanoTime) {
        this.root = root;
        this.backlog = new Backlog(backlogEvents);
        this.retention = new Retention(nanoTime);
        this.writer = new RecordWriter(root, room, backlog, retention);
    }

    @Override
    public void decided(BrokerView before, CommandContext context, Command command, Outcome outcome) {
        try {
            CommandEvents events = new CommandEvents(outcome, ofEntry);
            new IdentityEvents(before, context, outcome, events).derive(command);
            new UsageEvents(before, command, outcome, events).derive();
            // Last, so that the other events keep the positions that they have in stored records.
            new LogonFailureEvents(before, outcome, events).derive(command);
        } catch (RuntimeException e) {
            // The same defect would stop every broker at this entry, at every start.
            LOG.error("cannot derive the access events of {}; the record has a gap there", outcome.position(), e);
            isEntryIncomplete = true;
        }
    }

    @Override
    public void applied(BrokerView view) {
        if (isEntryIncomplete) {
            restored(view);
        } else {
            backlog.add(view.applied().index(), view.now().epochMillis(), ofEntry);
            if (!ofEntry.isEmpty()) {
                writer.wake();
            }
            observed(view);
        }
        ofEntry.clear();
        isEntryIncomplete = false;
    }

    @Override
    public void restored(BrokerView view) {
        backlog.skipTo(view.applied().index(), view.now().epochMillis());
        writer.wake();
        observed(view);
    }

    private void observed(BrokerView view) {
        hasBegun = true;
        int days = view.securitySettings().accessRecordRetentionDays();
        if (retention.observe(view.applied().index(), view.now().epochMillis(), days)) {
            writer.wake();
        }
    }

    /** A broker does not replay the entries before its snapshot, so their events have to be on the disk first. */
    @Override
    public void beforeSnapshot() {
        save();
    }

    /** Forces the events so far to the disk, where a {@link RecordCopy} finds them. A failure becomes the warning. */
    public void save() {
        if (hasBegun) {
            writer.checkpoint();
        }
    }

    /**
     * Reads the record with the events of all entries that were applied so far, on another thread.
     *
     * @throws RejectedExecutionException when too many reads are waiting
     */
    public <T> CompletionStage<T> read(Function<RecordReader, T> query) {
        return CompletableFuture.supplyAsync(
                () -> {
                    boolean isCurrent = !hasBegun || writer.flush();
                    return query.apply(new RecordReader(root, writer.contents(), isCurrent));
                },
                readers);
    }

    /** A warning for the operator while the record cannot be written. */
    public Optional<Problem> warning() {
        return writer.failure().map(why -> new Problem("it cannot write its access record: " + why, ""));
    }

    RecordWriter writer() {
        return writer;
    }

    @Override
    public void close() {
        readers.shutdownNow();
        save();
        writer.close();
    }
}
