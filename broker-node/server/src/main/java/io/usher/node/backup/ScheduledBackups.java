package io.usher.node.backup;

import com.google.common.collect.Comparators;
import io.usher.core.state.StateImage;
import io.usher.node.process.FailureWords;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this broker takes a backup. The files are its only memory, so a restart, a missed night and a new
 * machine need no special case. Thread-safe; only the worker touches the disk.
 */
public final class ScheduledBackups {

    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);

    /** Reads with a quorum, so that a broker that is cut off never replaces good backups with outdated ones. */
    public interface Source {
        /** Returns the schedule; empty if backups are off. */
        Optional<BackupSchedule> schedule() throws IOException;

        /** Returns a copy of the state, once the access record on the disk has its events. */
        StateImage image() throws IOException;
    }

    private final Source site;
    private final BackupWriter writer;
    private final InstantSource clock;
    private final Executor worker;

    private Optional<?> settings = Optional.empty();
    private Instant checked = Instant.EPOCH;
    private Duration pause = Duration.ZERO;
    private String lastRequestId = "";
    private boolean isBusy;
    private boolean isRunning;
    private boolean isScheduled;
    private boolean hasPassphrase = true;
    private boolean isCheckRequested;
    private boolean isBackupRequested;
    private List<StoredBackup> stored = List.of();
    private List<String> omitted = List.of();
    private Optional<String> error = Optional.empty();

    /** The worker is given one task at a time. */
    public ScheduledBackups(Source site, BackupWriter writer, InstantSource clock, Executor worker) {
        this.site = site;
        this.writer = writer;
        this.clock = clock;
        this.worker = worker;
    }

    /**
     * Checks for a due backup once a minute, and when the settings have changed.
     *
     * @param present any value that changes with the settings; empty if backups are off
     */
    public synchronized void tick(Optional<?> present) {
        if (!present.equals(settings)) {
            settings = present;
            isScheduled = present.isPresent();
            start(true, "");
        } else if (Duration.between(checked, clock.instant()).abs().compareTo(pause) >= 0) {
            submit();
        }
    }

    /** Starts a backup, after the one that may be running. The state is "running" until the attempt is over. */
    public synchronized void start(boolean onlyIfDue, String requestId) {
        isCheckRequested = true;
        isBackupRequested |= !onlyIfDue && (requestId.isEmpty() || !requestId.equals(lastRequestId));
        lastRequestId = onlyIfDue ? lastRequestId : requestId;
        isRunning = true;
        submit();
    }

    public synchronized BackupState state() {
        return new BackupState(isScheduled, isRunning, stored, error, writer.keysWith(hasPassphrase), omitted);
    }

    private synchronized void submit() {
        if (!isBusy) {
            boolean mayBeOn = isScheduled || isCheckRequested;
            boolean isForced = isBackupRequested;
            isBusy = true;
            isCheckRequested = false;
            isBackupRequested = false;
            worker.execute(() -> attempt(mayBeOn, isForced));
        }
    }

    private void attempt(boolean mayBeOn, boolean isForced) {
        try {
            refresh();
            Optional<BackupSchedule> schedule = mayBeOn ? site.schedule() : Optional.empty();
            synchronized (this) {
                isScheduled = schedule.isPresent();
                hasPassphrase = schedule.flatMap(BackupSchedule::passphrase).isPresent();
            }
            if (schedule.isPresent()) {
                backUpIfDue(schedule.get(), isForced);
            }
            finish(Optional.empty(), false);
        } catch (IOException | RuntimeException e) {
            String reason = e instanceof AccessDeniedException denied
                    ? "the broker has no permission for " + denied.getFile()
                    : FailureWords.of(e);
            LOG.warn("the backup failed, and will be tried again: {}", e.toString());
            finish(Optional.of(reason), isForced);
        }
    }

    private void backUpIfDue(BackupSchedule schedule, boolean isForced) throws IOException {
        Instant now = clock.instant();
        Instant due = schedule.lastDue(now);
        List<StoredBackup> present = state().stored();
        boolean hasDaily = present.stream()
                .anyMatch(backup -> !backup.isExtra() && !backup.time().isBefore(due));
        if (hasDaily && !isForced && writer.isCurrent(present.get(0).file(), schedule.passphrase())) {
            return;
        }
        synchronized (this) {
            isRunning = true;
        }
        // On a full disk, a lower limit has to make room first. The limit is at least 1, so the latest stays.
        writer.directory().prune(schedule, /* isExtra= */ false, now);
        writer.directory().prune(schedule, /* isExtra= */ true, now);
        refresh();
        Path file = writer.write(site.image(), schedule.passphrase(), now, /* isExtra= */ hasDaily);
        LOG.info("saved and verified the backup {}", file);
        writer.directory().prune(schedule, /* isExtra= */ hasDaily, now);
        refresh();
    }

    private void refresh() throws IOException {
        List<StoredBackup> files = writer.directory().list(clock.instant());
        List<String> unreadable = writer.omitted();
        synchronized (this) {
            stored = files;
            omitted = unreadable;
        }
    }

    private synchronized void finish(Optional<String> failure, boolean isStillRequested) {
        Duration retry = error.isEmpty() ? FIRST_RETRY : Comparators.min(pause.multipliedBy(2), MAX_RETRY);
        pause = failure.isPresent() ? retry : CHECK_INTERVAL;
        checked = clock.instant();
        error = failure;
        isBackupRequested |= isStillRequested;
        isBusy = false;
        isRunning = isCheckRequested;
        if (isCheckRequested) {
            submit();
        }
    }
}
