package io.usher.node.cli.host;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.GetHostUsageRequest;
import io.usher.proto.v1.GetHostUsageResponse;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.HostUsage.Entry;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows who loads a host. */
@Command(
        name = "top",
        description = {
            "Show the CPU and memory that each session on a host uses now, and the jobs that users have left running.",
            "Exits with 8 if the host cannot tell."
        },
        footer = "  usher host top h1")
final class HostTopCommand extends ReadCommand {
    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name = "";

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        GetHostUsageResponse response = broker.call(
                HostHealthServiceGrpc.getGetHostUsageMethod(),
                GetHostUsageRequest.newBuilder().setName(name).build());
        if (!response.getProblem().isEmpty()) {
            printNote(Cell.of("cannot measure host " + Wording.id(name) + ": " + response.getProblem())
                    .text());
            return ExitCode.NO;
        }
        List<Entry> entries = response.getUsage().getEntriesList();
        if (printer.isForPrograms()) {
            printer.message(response);
        } else if (printer.isForNames()) {
            entries.stream()
                    .map(Entry::getSession)
                    .filter(session -> !session.isEmpty())
                    .forEach(printer::line);
        } else {
            Table table = printer.table("USER", "SESSION", "CPU", "MEMORY", "PROCESSES", "PROGRAMS");
            entries.forEach(entry -> add(table, entry));
            printer.print(table);
        }
        return ExitCode.DONE;
    }

    private static void add(Table table, Entry entry) {
        table.addTexts(
                entry.getUser(),
                switch (entry.getKind()) {
                    case KIND_SESSION -> Wording.id(entry.getSession());
                    case KIND_JOBS -> "detached jobs";
                    default -> "other logins";
                },
                Wording.perCent(entry.getCpuPermille() * 1_000L),
                Wording.bytes(entry.getMemoryBytes()),
                Integer.toString(entry.getProcessCount()),
                String.join(", ", entry.getProgramsList()));
    }
}
