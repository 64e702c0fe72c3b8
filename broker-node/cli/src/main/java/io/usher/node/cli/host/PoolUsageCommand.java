package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.ListPoolUsageRequest;
import io.usher.proto.v1.ListPoolUsageResponse;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.UsageHour;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows how full a pool or the site was. */
@Command(
        name = "usage",
        description = "Show peak sessions and seats per hour for the last five weeks.",
        footer = {"  usher pool usage", "  usher pool usage office -o json"})
final class PoolUsageCommand extends ReadCommand {

    private static final TableLayout<UsageHour> HOURS = new TableLayout<>(
            hour -> Wording.time(hour.getStartTime()),
            List.of(
                    Column.of("HOUR", hour -> Wording.time(hour.getStartTime())),
                    Column.of("PEAK-SESSIONS", hour -> Integer.toString(hour.getPeakSessions())),
                    Column.of("SEATS", hour -> Integer.toString(hour.getSeats())),
                    Column.of(
                            "FULL",
                            hour -> hour.getSeats() == 0
                                    ? ""
                                    : 100L * hour.getPeakSessions() / hour.getSeats() + "%")));

    @Parameters(
            arity = "0..1",
            paramLabel = "POOL",
            converter = NameConverter.Pool.class,
            description = "The pool. Default: the whole site.")
    private Optional<String> pool = Optional.empty();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        ListPoolUsageResponse response = broker.call(
                PoolServiceGrpc.getListPoolUsageMethod(),
                ListPoolUsageRequest.newBuilder()
                        .setPool(pool.orElse(""))
                        .setConsistency(consistency())
                        .build());
        printer.list(response, response.getHoursList(), HOURS);
        if (response.getHoursCount() == 0 && printer.isForPeople()) {
            printNote("No usage is recorded yet: recording needs a host");
        }
        return ExitCode.DONE;
    }
}
