package io.usher.node.cli.report;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ClientCommand;
import io.usher.node.cli.output.Printer;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessOmissions;
import io.usher.proto.v1.ListAccessEventsRequest;
import io.usher.proto.v1.ListAccessEventsResponse;
import io.usher.proto.v1.ReportServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints events as they happen. It polls, so that any broker can answer the next call. */
@Command(
        name = "watch",
        description = {
            "Show events as they happen, without gaps or repeats, until interrupted. Fails over to another broker if"
                    + " needed.",
            "With -o json and --position-file, this is a stream for a SIEM."
        },
        footer = "  usher report watch -o json --position-file access.position >> access.jsonl")
final class ReportWatchCommand extends ClientCommand {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Option(
            names = "--after",
            paramLabel = "POSITION",
            description = "Begin after this event; 0 for the whole record. Default: with the next event.")
    private Optional<String> after = Optional.empty();

    @Option(
            names = "--position-file",
            paramLabel = "FILE",
            description = "Save the position of the stream in this file. If it exists, continue from there, not from"
                    + " --after.")
    private Optional<Path> positionFile = Optional.empty();

    @Mixin
    private KindOption kinds;

    @Mixin
    private SubjectOptions subject;

    @Mixin
    private CsvOption format;

    @Override
    public ExitCode run(BrokerClient broker, Printer printer) {
        RowPrinter<AccessEvent> rows = format.printer(printer, RowLayout.ofEvents(ZoneOffset.UTC));
        OmissionNotes notes = new OmissionNotes(this::printNote);
        Optional<PositionFile> saved = positionFile.map(PositionFile::new);
        ListAccessEventsRequest.Builder request = ListAccessEventsRequest.newBuilder()
                .setFilter(subject.filter().addAllKinds(kinds.kinds()))
                .setWithoutNames(subject.withoutNames())
                .setPageSize(EventListCommand.PAGE_SIZE)
                .setAfterPosition(
                        saved.flatMap(PositionFile::read).or(() -> after).orElseGet(() -> present(broker)));
        for (boolean isFirst = true; ; isFirst = false) {
            ListAccessEventsResponse page = broker.call(ReportServiceGrpc.getListAccessEventsMethod(), request.build());
            if (isFirst) {
                // Before anything is printed, so that a file that cannot be written causes no repeats.
                saved.ifPresent(file -> file.write(request.getAfterPosition()));
                warnOfExpired(request.getAfterPosition(), page.getOmissions());
            }
            rows.print(page.getEventsList());
            notes.show(page.getOmissions(), page.getHeader());
            if (page.getEventsCount() > 0) {
                saved.ifPresent(file -> file.write(page.getNextPosition()));
            }
            request.setAfterPosition(page.getNextPosition());
            if (!page.getHasMore() && !pause()) {
                return ExitCode.DONE;
            }
        }
    }

    /** Asks behind the end of the record, which costs no reading. */
    private static String present(BrokerClient broker) {
        ListAccessEventsRequest nothing = ListAccessEventsRequest.newBuilder()
                .setAfterPosition("9".repeat(18))
                .build();
        return Long.toString(broker.call(ReportServiceGrpc.getListAccessEventsMethod(), nothing)
                .getHeader()
                .getRevision());
    }

    private void warnOfExpired(String position, AccessOmissions omissions) {
        long revision = Long.parseLong(position.split("-", -1)[0]);
        if (revision > 0 && revision < omissions.getExpiredRevision()) {
            printNote("Warning: events are missing: those up to revision " + omissions.getExpiredRevision()
                    + " are older than the retention, and were deleted");
        }
    }

    private static boolean pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
