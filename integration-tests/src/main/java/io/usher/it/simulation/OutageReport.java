package io.usher.it.simulation;

import io.usher.it.simulation.Outage.Fault;
import io.usher.it.simulation.OutageSimulation.Result;
import io.usher.it.simulation.OutageSimulation.Strategy;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/** How many logons fail in pools with broken hosts. */
final class OutageReport {

    private static final String ROW = "%-17s%-10s%-18s%16s%18s%18s%n";

    private OutageReport() {}

    static String table(int seeds) {
        StringBuilder text = new StringBuilder(
                "Broken hosts: logons that failed / succeeded only on another host, in % of all logons of " + seeds
                        + " seeds.\n\n");
        text.append(String.format(
                Locale.ROOT, ROW, "fault", "broken", "logons", "Usher", "least sessions", "with retries"));
        for (Fault fault : Fault.values()) {
            for (Outage outage : List.of(
                    new Outage(fault, 3, 1, 1_800),
                    new Outage(fault, 20, 1, 1_800),
                    new Outage(fault, 20, 5, 1_800),
                    new Outage(fault, 20, 5, 60))) {
                text.append(row(outage, seeds));
            }
        }
        return text.toString();
    }

    private static String row(Outage outage, int seeds) {
        return String.format(
                Locale.ROOT,
                ROW,
                outage.fault().text,
                outage.broken() + " of " + outage.hosts(),
                outage.users() + " in " + outage.seconds() / 60 + " min",
                cell(outage, Strategy.USHER, seeds),
                cell(outage, Strategy.LEAST_SESSIONS, seeds),
                cell(outage, Strategy.LEAST_SESSIONS_WITH_RETRIES, seeds));
    }

    /** Totals, because a median would hide rare failures. */
    private static String cell(Outage outage, Strategy strategy, int seeds) {
        List<Result> results = LongStream.rangeClosed(1, seeds)
                .parallel()
                .mapToObj(seed -> OutageSimulation.run(outage, strategy, seed))
                .toList();
        double percent = 100.0 / seeds / outage.users();
        return String.format(
                Locale.ROOT,
                "%.2f / %4.1f",
                percent * results.stream().mapToInt(Result::failed).sum(),
                percent * results.stream().mapToInt(Result::delayed).sum());
    }
}
