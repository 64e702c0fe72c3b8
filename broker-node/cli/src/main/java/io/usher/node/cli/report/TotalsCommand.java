package io.usher.node.cli.report;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.option.WordConverter;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.AccessTotal;
import io.usher.proto.v1.ListAccessTotalsRequest;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import io.usher.proto.v1.ListAccessTotalsResponse;
import io.usher.proto.v1.ReportServiceGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the totals of a period. */
@Command(
        name = "totals",
        description = {
            "Show sign-ins, failures, launches and connected hours by user, group, resource, host or day.",
            "Operators and auditors need --without-names."
        },
        footer = {
            "  usher report totals --by user --since 30d",
            "  usher report totals --by day --resource office --without-names --csv"
        })
final class TotalsCommand extends ReadCommand {
    private static final int PAGE_SIZE = 5_000;

    @Option(
            names = "--by",
            paramLabel = "GROUP",
            converter = Groupings.class,
            completionCandidates = Groupings.class,
            description = "A row for each ${COMPLETION-CANDIDATES}. Default: day.")
    private Grouping grouping = Grouping.GROUPING_DAY;

    @Mixin
    private PeriodOptions period;

    @Mixin
    private SubjectOptions subject;

    @Mixin
    private CsvOption format;

    /** Reads a grouping. */
    static final class Groupings extends WordConverter<Grouping> {
        Groupings() {
            super(Grouping.class);
        }
    }

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        RowPrinter<AccessTotal> rows = format.printer(printer, RowLayout.ofTotals(grouping, period.zone()));
        OmissionNotes notes = new OmissionNotes(this::printNote);
        ListAccessTotalsRequest.Builder request = ListAccessTotalsRequest.newBuilder()
                .setFilter(period.limit(subject.filter(), now()))
                .setGrouping(grouping)
                .setTimeZone(period.zone().getId())
                .setWithoutNames(subject.withoutNames())
                .setPageSize(PAGE_SIZE)
                .setConsistency(consistency());
        do {
            ListAccessTotalsResponse page = broker.call(ReportServiceGrpc.getListAccessTotalsMethod(), request.build());
            rows.print(page.getTotalsList());
            notes.show(page.getOmissions(), page.getHeader());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return ExitCode.DONE;
    }
}
