package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.PowerText;
import io.usher.node.cli.output.RouteText;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Counter;
import io.usher.proto.v1.CounterWeights;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.SeatCost;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pools in tables. */
public final class PoolTable {

    private static final SettingColumns<Pool> SETTINGS = new SettingColumns<>(Pool.getDescriptor());
    private static final TableLayout<Pool> VIEW = SETTINGS.layout(
            Pool::getName,
            List.of(
                    Column.of("NAME", pool -> Wording.id(pool.getName())),
                    SETTINGS.of("METHOD"),
                    Column.of("HOSTS", pool -> Integer.toString(pool.getHostCount())),
                    Column.of("SESSIONS", pool -> Integer.toString(pool.getSessionCount())),
                    Column.of("SEATS", pool -> Long.toString(pool.getSeatCount())),
                    Column.wide("COUNTERS", PoolTable::counters),
                    Column.wide("SEAT-COST", PoolTable::seatCost),
                    SETTINGS.wide("ONE-PER-USER"),
                    SETTINGS.wide("RECONNECT"),
                    Column.wide(
                            "USER-LIMIT",
                            pool -> Wording.limit(pool.getUserSessionLimit(), pool.getOverUserSessionLimit())),
                    SETTINGS.wide("SHARING"),
                    SETTINGS.wide("DEDICATED"),
                    SETTINGS.wide("PRELAUNCH"),
                    Column.wide(
                            "UNBOUND-AFTER", pool -> Wording.timeout(pool.hasBindingUnused(), pool.getBindingUnused())),
                    SETTINGS.wide("MIN-OPEN"),
                    SETTINGS.wide("HOST-WEIGHT"),
                    SETTINGS.wide("MAX-PER-HOST"),
                    SETTINGS.wide("PENDING-LIMIT"),
                    SETTINGS.wide("TICKET"),
                    Column.wide("AUTOSCALE", PoolTable::autoscale),
                    Column.wide("AUTO-POWER", PoolTable::autoPower),
                    Column.wide("POWER-SCHEDULE", PoolTable::powerSchedule),
                    SETTINGS.wide("START-TIMEOUT"),
                    SETTINGS.wide("RESET-AFTER-LOG-OFF"),
                    SETTINGS.wide("STOP-AGENTLESS"),
                    Column.wide("ROUTES", pool -> RouteText.of(pool.getRoutesList())),
                    SETTINGS.wide("USER-MEMORY"),
                    SETTINGS.wide("USER-CPU"),
                    SETTINGS.wide("USER-TASKS"),
                    SETTINGS.wide("IDLE"),
                    SETTINGS.wide("LINGER"),
                    SETTINGS.wide("DISCONNECTED"),
                    Column.wide("ETAG", Pool::getEtag),
                    SETTINGS.of("DESCRIPTION")));

    private static final int DEFAULT_WEIGHT = 100;

    private PoolTable() {}

    public static TableLayout<Pool> view() {
        return VIEW;
    }

    /** For lists, whose lines have no room for all settings. */
    public static TableLayout<Pool> list() {
        return VIEW.withWide("ONE-PER-USER", "DEDICATED", "MAX-PER-HOST", "AUTO-POWER", "DISCONNECTED");
    }

    /** For responses to changes, which carry no counts. */
    public static TableLayout<Pool> settings() {
        return VIEW.without("HOSTS", "SESSIONS", "SEATS", "SEAT-COST");
    }

    /** As {@code 0.12 processors, 340.0 MiB}; nothing before hosts have shown it. */
    private static String seatCost(Pool pool) {
        SeatCost cost = pool.getSeatCost();
        List<String> parts = new ArrayList<>();
        if (cost.getProcessorMillionths() > 0) {
            parts.add(String.format(Locale.ROOT, "%.3f processors", cost.getProcessorMillionths() / 1_000_000.0));
        }
        if (cost.getMemoryBytes() > 0) {
            parts.add(Wording.bytes(cost.getMemoryBytes()));
        }
        new TreeMap<>(cost.getCustomMap()).forEach((counter, shares) -> parts.add(counter + " " + shares(shares)));
        return parts.isEmpty() ? "-" : String.join(", ", parts);
    }

    /** For counters of unknown units. */
    private static String shares(int thousandths) {
        return String.format(Locale.ROOT, "%.2f", thousandths / 1000.0);
    }

    private static String autoscale(Pool pool) {
        return pool.getAutoscaleMaxHosts() == 0
                ? "off"
                : pool.getAutoscaleMinHosts() + "-" + pool.getAutoscaleMaxHosts() + " hosts, up at "
                        + pool.getScaleUpPercent() + "%, down at " + pool.getScaleDownPercent() + "%, after "
                        + Wording.span(pool.getScaleHoldTime());
    }

    private static String autoPower(Pool pool) {
        return pool.getAutoPower() || !pool.getTemplate().isEmpty()
                ? "min. hosts " + pool.getMinRunningHosts() + ", spare seats " + pool.getSpareSeats() + ", stop after "
                        + Wording.span(pool.getStopDelay())
                : "off";
    }

    private static String powerSchedule(Pool pool) {
        return Stream.of(
                        pool.getScheduledMinimumsList().stream()
                                .map(PowerText::of)
                                .collect(Collectors.joining(", ")),
                        pool.getHolidaysCount() == 0 ? "" : "not on " + String.join(", ", pool.getHolidaysList()),
                        pool.getTimeZone())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String counters(Pool pool) {
        return pool.getCountersCount() == 0
                ? "all"
                : Stream.concat(
                                pool.getCountersList().stream()
                                        .map(counter ->
                                                Wording.word(counter) + weight(counter, pool.getCounterWeights())),
                                pool.getCustomCountersList().stream()
                                        .map(custom -> custom.getName() + weight(custom.getWeight())))
                        .collect(Collectors.joining(","));
    }

    /** As the option takes it: {@code =200}; empty for a weight that is as usual. */
    private static String weight(Counter counter, CounterWeights weights) {
        int weight = switch (counter) {
            case COUNTER_SESSIONS -> weights.getSessions();
            case COUNTER_MEMORY -> weights.getMemory();
            case COUNTER_CPU -> weights.getCpu();
            case COUNTER_UNSPECIFIED, UNRECOGNIZED -> 0;
        };
        return weight(weight);
    }

    private static String weight(int weight) {
        return weight == 0 || weight == DEFAULT_WEIGHT ? "" : "=" + weight;
    }
}
