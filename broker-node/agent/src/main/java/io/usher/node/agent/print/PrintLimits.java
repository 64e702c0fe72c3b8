package io.usher.node.agent.print;

import com.google.common.base.Stopwatch;
import com.google.common.base.Ticker;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.process.DaemonThreads;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the jobs of users who take too much of the printer. The limits of CUPS do not serve: a client can override
 * the time, they are checked before a job has its documents, and they miss every name with a domain.
 */
public final class PrintLimits {

    public static final Duration MAX_TIME = Duration.ofMinutes(2);
    /** For the unfinished jobs of a user. CUPS takes 500 from all users. */
    static final int MAX_JOBS = 50;

    static final long MAX_BYTES = 512L << 20;
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Logger LOG = LoggerFactory.getLogger(PrintLimits.class);

    private final Printer printer;
    private final Stopwatch printing;
    private Optional<PrintJob> active = Optional.empty();
    private Optional<FileTime> checked = Optional.empty();
    private boolean isFailing;

    PrintLimits(Printer printer, Ticker ticker) {
        this.printer = printer;
        this.printing = Stopwatch.createStarted(ticker);
    }

    /** Watches this machine's printer, whenever it has one, until the process ends. */
    public static void start() {
        PrintLimits limits = new PrintLimits(new Printer(Duration.ofSeconds(20)), Ticker.systemTicker());
        var _ = DaemonThreads.timer("print-limits")
                .scheduleWithFixedDelay(limits::tick, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    void tick() {
        try {
            Optional<FileTime> activity = printer.isSetUp() ? Optional.of(printer.lastActivity()) : Optional.empty();
            if (activity.isPresent() && (active.isPresent() || !activity.equals(checked))) {
                enforce();
                if (checked.isEmpty()) {
                    printer.retireNeedlessPolicy();
                }
                checked = activity;
            }
            isFailing = false;
        } catch (SessionSourceException | IOException | RuntimeException e) {
            if (!isFailing) {
                LOG.warn("cannot enforce the limits of the printer {}: {}", Printer.NAME, e.getMessage());
            }
            isFailing = true;
        }
    }

    private void enforce() throws SessionSourceException, IOException {
        Printer.Queue queue = printer.queue();
        if (!queue.active().map(PrintJob::id).equals(active.map(PrintJob::id))) {
            printing.reset().start();
        }
        active = queue.active();
        if (active.isPresent() && printing.elapsed().compareTo(MAX_TIME) > 0) {
            // The user's next job would probably take as long.
            String user = active.get().user();
            refuse(queue.jobs().stream().filter(job -> job.user().equals(user)).toList(), "took too long");
        } else {
            refuse(surplus(queue.jobs()), "exceeded the number or size of jobs");
        }
        printer.deleteDocumentsOfFinishedJobs();
    }

    private void refuse(List<PrintJob> jobs, String reason) throws SessionSourceException {
        if (jobs.isEmpty()) {
            return;
        }
        printer.cancel(jobs);
        for (String user : jobs.stream().map(PrintJob::user).distinct().toList()) {
            LOG.warn("removed print jobs of user='{}', which {}", user, reason);
            printer.reportFailure(user);
        }
    }

    /** Returns the jobs that do not fit after the earlier ones of their user. */
    private static List<PrintJob> surplus(List<PrintJob> jobs) {
        Multiset<String> counts = HashMultiset.create();
        Map<String, Long> sizes = new HashMap<>();
        List<PrintJob> surplus = new ArrayList<>();
        for (PrintJob job : jobs) {
            long size = sizes.getOrDefault(job.user(), 0L) + job.bytes();
            if (counts.count(job.user()) < MAX_JOBS && size <= MAX_BYTES) {
                counts.add(job.user());
                sizes.put(job.user(), size);
            } else {
                surplus.add(job);
            }
        }
        return surplus;
    }
}
