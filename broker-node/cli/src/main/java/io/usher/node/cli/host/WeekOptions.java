package io.usher.node.cli.host;

import io.usher.node.cli.option.NameConverter;
import io.usher.proto.v1.ForecastWeekRequest;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code usher what-if} that simulate a week. */
final class WeekOptions {

    @Option(
            names = "--week",
            paramLabel = "POOL",
            converter = NameConverter.Pool.class,
            description = "Simulate an office week in this pool: its power settings, always-on and a fixed timetable.")
    private Optional<String> pool = Optional.empty();

    @Option(names = "--users", paramLabel = "NUMBER", description = "Number of users in that week, up to 10000.")
    private Optional<Integer> users = Optional.empty();

    @Option(
            names = "--boot-minutes",
            paramLabel = "NUMBER",
            description = "How long a machine takes to start in that week. Default: 2.")
    private Optional<Integer> bootMinutes = Optional.empty();

    /** Returns the request, if a week is asked for. */
    Optional<ForecastWeekRequest.Builder> request(CommandLine command) {
        if (pool.isPresent() != users.isPresent() || (pool.isEmpty() && bootMinutes.isPresent())) {
            throw new ParameterException(command, "to simulate a week, give both --week POOL and --users NUMBER");
        }
        return pool.map(name -> ForecastWeekRequest.newBuilder()
                .setPool(name)
                .setUsers(users.orElseThrow())
                .setBootMinutes(bootMinutes.orElse(0)));
    }
}
