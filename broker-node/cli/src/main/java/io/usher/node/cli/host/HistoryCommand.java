package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.GetLoadHistoryRequest;
import io.usher.proto.v1.GetLoadHistoryResponse;
import io.usher.proto.v1.LoadHistoryServiceGrpc;
import io.usher.proto.v1.LoadInterval;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the recent load of a host, a pool or the site. */
abstract class HistoryCommand extends ReadCommand {

    private static final String DESCRIPTION = "Show peak sessions, load and logon time for the last 24 hours.";

    private static final TableLayout<LoadInterval> INTERVALS = new TableLayout<>(
            interval -> Wording.time(interval.getStartTime()),
            List.of(
                    Column.of("TIME", interval -> Wording.time(interval.getStartTime())),
                    Column.of("SESSIONS", interval -> Integer.toString(interval.getSessions())),
                    Column.of("CPU", interval -> share(interval, interval.getCpuPermille())),
                    Column.of("MEMORY", interval -> share(interval, interval.getMemoryPermille())),
                    Column.of("LOGON-TIME", HistoryCommand::logonTime)));

    /** Shows the history of a host. */
    @Command(name = "history", description = DESCRIPTION, footer = "  usher host history h1")
    static final class OfHost extends HistoryCommand {
        @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
        private String host;

        @Override
        String subject() {
            return host;
        }
    }

    /** Shows the history of a pool or the site. */
    @Command(
            name = "history",
            description = DESCRIPTION,
            footer = {"  usher pool history", "  usher pool history office -o json"})
    static final class OfPool extends HistoryCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "POOL",
                converter = NameConverter.Pool.class,
                description = "The pool. Default: the whole site.")
        private Optional<String> pool = Optional.empty();

        @Override
        String subject() {
            return pool.orElse("");
        }
    }

    abstract String subject();

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        GetLoadHistoryResponse response = broker.call(
                LoadHistoryServiceGrpc.getGetLoadHistoryMethod(),
                GetLoadHistoryRequest.newBuilder()
                        .setName(subject())
                        .setConsistency(consistency())
                        .build());
        printer.list(response, response.getIntervalsList(), INTERVALS);
        return ExitCode.DONE;
    }

    private static String share(LoadInterval interval, int permille) {
        return interval.getLoadKnown() ? Wording.perCent(permille * 1000L) : "";
    }

    private static String logonTime(LoadInterval interval) {
        double seconds = interval.getLogonDuration().getSeconds()
                + interval.getLogonDuration().getNanos() / 1e9;
        return interval.hasLogonDuration() ? String.format(Locale.ROOT, "%.1fs", seconds) : "";
    }
}
