package io.usher.node.cli.option;

import com.google.protobuf.util.Durations;
import io.usher.proto.v1.Pool;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** When a provisioner is advised to add hosts to a pool or to remove some. */
public final class AutoscaleOptions {

    @Option(
            names = "--autoscale-min-hosts",
            paramLabel = "N",
            description = "Minimum number of hosts that should be open, for advice to provisioners. Default for a"
                    + " new pool: 0.")
    private Optional<Integer> minHosts = Optional.empty();

    @Option(
            names = "--autoscale-max-hosts",
            paramLabel = "N",
            description = "Maximum number of hosts that should be open; 0 for no advice. Default for a new pool: 0.")
    private Optional<Integer> maxHosts = Optional.empty();

    @Option(
            names = "--scale-up-percent",
            paramLabel = "PERCENT",
            description = "Percentage of seats in use at or above which hosts should be added, 1 to 100. Default"
                    + " for a new pool: 80.")
    private Optional<Integer> up = Optional.empty();

    @Option(
            names = "--scale-down-percent",
            paramLabel = "PERCENT",
            description = "Percentage of seats in use at or below which hosts should be removed. Default for a new"
                    + " pool: 30.")
    private Optional<Integer> down = Optional.empty();

    @Option(
            names = "--scale-hold-time",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "How long the threshold must be met before advice is given, up to 7d. Default for a new"
                    + " pool: 10m.")
    private Optional<Duration> hold = Optional.empty();

    public Fields fill(Fields fields, Pool.Builder pool) {
        return fields.set("autoscale_min_hosts", minHosts, pool::setAutoscaleMinHosts)
                .set("autoscale_max_hosts", maxHosts, pool::setAutoscaleMaxHosts)
                .set("scale_up_percent", up, pool::setScaleUpPercent)
                .set("scale_down_percent", down, pool::setScaleDownPercent)
                .set(
                        "scale_hold_time",
                        hold.map(Duration::toMillis).map(Durations::fromMillis),
                        pool::setScaleHoldTime);
    }
}
