package io.usher.node.cli.report;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ReadCommand;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessEvent.Kind;
import io.usher.proto.v1.ListAccessEventsRequest;
import io.usher.proto.v1.ListAccessEventsResponse;
import io.usher.proto.v1.ReportServiceGrpc;
import java.util.List;
import picocli.CommandLine.Mixin;

/** Prints the events of a period, the oldest first. */
abstract class EventListCommand extends ReadCommand {
    static final int PAGE_SIZE = 1_000;

    @Mixin
    private PeriodOptions period;

    @Mixin
    private SubjectOptions subject;

    @Mixin
    private CsvOption format;

    /** Empty for all. */
    abstract List<Kind> kinds();

    @Override
    public final ExitCode run(BrokerClient broker, Printer printer) {
        RowPrinter<AccessEvent> rows = format.printer(printer, RowLayout.ofEvents(period.zone()));
        OmissionNotes notes = new OmissionNotes(this::printNote);
        ListAccessEventsRequest.Builder request = ListAccessEventsRequest.newBuilder()
                .setFilter(period.limit(subject.filter(), now()).addAllKinds(kinds()))
                .setWithoutNames(subject.withoutNames())
                .setPageSize(PAGE_SIZE)
                .setConsistency(consistency());
        ListAccessEventsResponse page;
        do {
            page = broker.call(ReportServiceGrpc.getListAccessEventsMethod(), request.build());
            rows.print(page.getEventsList());
            notes.show(page.getOmissions(), page.getHeader());
            request.setAfterPosition(page.getNextPosition());
        } while (page.getHasMore());
        return ExitCode.DONE;
    }
}
