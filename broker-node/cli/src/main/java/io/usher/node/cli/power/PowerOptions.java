package io.usher.node.cli.power;

import com.google.protobuf.util.Durations;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.output.PowerText;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.ScheduledMinimum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** How a pool starts, stops and resets the machines of its hosts. */
public final class PowerOptions {

    @Option(
            names = "--auto-power",
            paramLabel = "BOOLEAN",
            arity = "1",
            description = "Whether hosts with a machine start and stop with demand: true, false. Default"
                    + " for a new pool: false.")
    private Optional<Boolean> autoPower = Optional.empty();

    @Option(
            names = "--min-running-hosts",
            paramLabel = "N",
            description = "Number of hosts that --auto-power keeps running at all times. Default for a new pool: 0.")
    private Optional<Integer> minHosts = Optional.empty();

    @Option(
            names = "--spare-seats",
            paramLabel = "N",
            description = "Number of free seats that --auto-power keeps ready. Default for a new pool: 0.")
    private Optional<Integer> spareSeats = Optional.empty();

    @Option(
            names = "--stop-delay",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description =
                    "How long a host keeps running after it was last needed, up to 7d. Default for a new pool: 15m.")
    private Optional<Duration> stopDelay = Optional.empty();

    @Option(
            names = "--start-timeout",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "How long a host may take to come up before its start counts as failed, 1s to 1h. Default"
                    + " for a new pool: 5m.")
    private Optional<Duration> startTimeout = Optional.empty();

    @Option(
            names = "--scheduled-minimum",
            paramLabel = "WINDOW=N",
            converter = MinimumConverter.class,
            description = "Number of hosts that --auto-power keeps running at certain times, as in 'mon-fri"
                    + " 07:30-18:00=4'. Can be repeated; replaces all scheduled minimums.")
    private List<ScheduledMinimum> minimums = List.of();

    @Option(names = "--no-scheduled-minimums", description = "Remove all scheduled minimums.")
    private boolean noMinimums;

    @Option(
            names = "--holiday",
            paramLabel = "DATE,...",
            split = ",",
            hideParamSyntax = true,
            description = "Days without scheduled minimums: dates, yearly dates (MM-DD) and ranges, as in"
                    + " 2027-05-06,10-03,12-24..01-01. Replaces all holidays.")
    private List<String> holidays = List.of();

    @Option(names = "--no-holidays", description = "Remove all holidays.")
    private boolean noHolidays;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description =
                    "Time zone of scheduled minimums and holidays, such as Europe/Berlin. Default for a new pool: UTC.")
    private Optional<String> timeZone = Optional.empty();

    @Option(
            names = "--reset-after-log-off",
            paramLabel = "BOOLEAN",
            arity = "1",
            description = "Whether a host takes one session and is then reset to its snapshot, which discards all"
                    + " changes on it: true, false. Default for a new pool: false.")
    private Optional<Boolean> reset = Optional.empty();

    @Option(
            names = "--stop-agentless",
            paramLabel = "BOOLEAN",
            arity = "1",
            description = "Whether agentless hosts are stopped and reset too, although they may have sessions that"
                    + " Usher cannot see: true, false. Default for a new pool: false.")
    private Optional<Boolean> stopAgentless = Optional.empty();

    public Fields fill(Fields fields, Pool.Builder pool) {
        return fields.set("auto_power", autoPower, pool::setAutoPower)
                .set("min_running_hosts", minHosts, pool::setMinRunningHosts)
                .set("spare_seats", spareSeats, pool::setSpareSeats)
                .set("stop_delay", stopDelay.map(Duration::toMillis).map(Durations::fromMillis), pool::setStopDelay)
                .set(
                        "start_timeout",
                        startTimeout.map(Duration::toMillis).map(Durations::fromMillis),
                        pool::setStartTimeout)
                .set("scheduled_minimums", wanted(minimums, noMinimums), pool::addAllScheduledMinimums)
                .set(
                        "holidays",
                        wanted(holidays.stream().map(String::strip).toList(), noHolidays),
                        pool::addAllHolidays)
                .set("time_zone", timeZone, pool::setTimeZone)
                .set("reset_after_log_off", reset, pool::setResetAfterLogOff)
                .set("stop_agentless", stopAgentless, pool::setStopAgentless);
    }

    private static <T> Optional<List<T>> wanted(List<T> given, boolean none) {
        return none ? Optional.of(List.of()) : Optional.of(given).filter(list -> !list.isEmpty());
    }

    static final class MinimumConverter implements ITypeConverter<ScheduledMinimum> {
        @Override
        public ScheduledMinimum convert(String value) {
            try {
                return PowerText.parseMinimum(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
