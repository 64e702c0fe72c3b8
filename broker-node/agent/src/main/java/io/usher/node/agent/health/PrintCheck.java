package io.usher.node.agent.health;

import io.usher.node.agent.print.PrintJob;
import io.usher.node.agent.print.PrintLimits;
import io.usher.node.agent.print.Printer;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.proto.v1.HostCheckResult.Step;

/** Describes the printer for {@code usher host check}. It does not affect the host's health. */
final class PrintCheck {

    private static final String NAME = "printing";

    private PrintCheck() {}

    /** Blocks while it asks CUPS. */
    static Step of(Printer printer) {
        if (!printer.isSetUp()) {
            return HostChecks.warning(NAME, "not available", "install CUPS, and run 'usher host setup'");
        }
        try {
            return of(printer.queue());
        } catch (SessionSourceException e) {
            return HostChecks.warning(
                    NAME, String.valueOf(e.getMessage()), "check 'systemctl status cups' on the host");
        }
    }

    static Step of(Printer.Queue queue) {
        String jobs = "unfinished jobs: " + queue.jobs().size();
        if (queue.isStopped()) {
            return HostChecks.warning(
                    NAME,
                    Printer.NAME + " is stopped; " + jobs,
                    "run 'cupsenable " + Printer.NAME + "' and 'cupsaccept " + Printer.NAME + "' on the host");
        }
        if (queue.active().isPresent() && queue.jobs().size() > 1) {
            PrintJob job = queue.active().get();
            return HostChecks.warning(
                    NAME,
                    "others wait for the job " + job.id() + " of " + job.user() + "; " + jobs,
                    "a job is removed after " + PrintLimits.MAX_TIME.toMinutes() + " minutes, or by 'cancel " + job.id()
                            + "' on the host");
        }
        return HostChecks.ok(NAME, queue.jobs().isEmpty() ? "available" : jobs);
    }
}
