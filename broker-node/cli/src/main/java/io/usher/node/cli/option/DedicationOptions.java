package io.usher.node.cli.option;

import com.google.protobuf.util.Durations;
import io.usher.proto.v1.Dedication;
import io.usher.proto.v1.Pool;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for dedicated hosts, session sharing and prelaunch. */
public final class DedicationOptions {

    @Option(
            names = "--dedicated",
            paramLabel = "KIND",
            converter = WordConverter.Dedicated.class,
            completionCandidates = WordConverter.Dedicated.class,
            description = "Dedicate hosts to owners: ${COMPLETION-CANDIDATES}. Each owner is bound to a host on"
                    + " first use, and gets no other one afterwards. Default for a new pool: off.")
    private Optional<Dedication> dedicated = Optional.empty();

    @Option(
            names = "--binding-unused",
            paramLabel = "DURATION",
            converter = OptionalDuration.Converter.class,
            description = "Time without a session on its host after which a binding is deleted, 1m to 3650d; or"
                    + " never. Default for a new pool: never.")
    private Optional<OptionalDuration> unused = Optional.empty();

    @Option(
            names = "--session-sharing",
            paramLabel = "BOOLEAN",
            arity = "1",
            description =
                    "Whether a user's applications share one session: true, false. Default for a new pool: false.")
    private Optional<Boolean> sharing = Optional.empty();

    @Option(
            names = "--prelaunch-hold",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "How long a session that 'usher assign --prelaunch' started is held, 1m to 24h. Default for a"
                    + " new pool: 10m.")
    private Optional<Duration> hold = Optional.empty();

    public Fields fill(Fields fields, Pool.Builder pool) {
        return fields.set("dedicated", dedicated, pool::setDedicated)
                .set("session_sharing", sharing, pool::setSessionSharing)
                .set("prelaunch_hold", hold.map(Duration::toMillis).map(Durations::fromMillis), pool::setPrelaunchHold)
                .set("binding_unused", unused, time -> time.give(pool::setBindingUnused));
    }
}
