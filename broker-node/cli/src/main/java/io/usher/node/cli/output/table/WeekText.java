package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.ForecastWeekResponse;
import java.util.Locale;

/** A simulated week as a table. */
public final class WeekText {

    private WeekText() {}

    /** Prints a row for each strategy. Savings are relative to the first one. */
    public static void print(ForecastWeekResponse week, Printer printer) {
        Table table = printer.table("STRATEGY", "HOST-HOURS", "SAVED", "LOGONS", "WAITED", "LONGEST-WAIT", "NO-SEAT");
        int alwaysOn = week.getResults(0).getHostMinutes();
        for (ForecastWeekResponse.Result result : week.getResultsList()) {
            table.addTexts(
                    Wording.word(result.getStrategy()),
                    Long.toString(Math.round(result.getHostMinutes() / 60.0)),
                    percent(alwaysOn - result.getHostMinutes(), alwaysOn),
                    Integer.toString(result.getLogons()),
                    percent(result.getWaited(), result.getLogons()),
                    result.getWaited() == 0 ? "" : result.getLongestWaitMinutes() + "m",
                    Integer.toString(result.getTurnedAway()));
        }
        printer.print(table);
    }

    private static String percent(int part, int whole) {
        return String.format(Locale.ROOT, "%.1f%%", 100.0 * part / Math.max(1, whole));
    }
}
