package io.usher.core.history;

import io.usher.core.state.BrokerView;
import io.usher.core.transcript.Step;
import java.util.function.Function;

/** Random histories in which schedules roll; the usual ones seldom get to a second batch. */
public final class RollingHistory {

    public static Function<BrokerView, Step> of(int seed) {
        HistoryGenerator usual = new HistoryGenerator(seed);
        ScheduleCommands schedules = new ScheduleCommands(new Chance(-seed));
        return view -> schedules.oftenInstead(usual.next(view), view);
    }
}
