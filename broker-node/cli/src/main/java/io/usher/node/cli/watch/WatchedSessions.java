package io.usher.node.cli.watch;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.StreamedTable;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.SessionTable;
import io.usher.proto.v1.LaunchFailure;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionEvent;
import io.usher.proto.v1.WatchSessionsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes of sessions: a row each for people, a message a line for programs. */
public final class WatchedSessions {
    private final Printer printer;
    private final Optional<StreamedTable> table;
    /** Fence of the latest failure that was shown, by live session. */
    private final Map<String, String> shownFailures = new HashMap<>();

    public WatchedSessions(Printer printer) {
        this.printer = printer;
        this.table = printer.isForPeople()
                ? Optional.of(new StreamedTable(
                        printer,
                        "TIME     ",
                        "REVISION",
                        "CHANGE          ",
                        "SESSION ",
                        "USER        ",
                        "HOST        ",
                        "STATE"))
                : Optional.empty();
    }

    /** Shows what a message says. Messages that only report progress are for programs. */
    public void show(WatchSessionsResponse response) {
        if (printer.format() == OutputFormat.NAME) {
            response.getEventsList()
                    .forEach(event -> printer.line(event.getSession().getName()));
        } else if (table.isPresent()) {
            String revision = Long.toString(response.getHeader().getRevision());
            table.get().begin("", revision, "", "s-" + revision + "-0");
            response.getEventsList().forEach(event -> {
                table.get().add(row(response, event));
                showFailure(event.getSession());
            });
        } else {
            printer.streamed(response);
        }
    }

    /** Every later change of a session repeats its failure, which is shown only once. */
    private void showFailure(Session session) {
        LaunchFailure failure = session.getLaunchFailure();
        if (session.hasLaunchFailure()
                && !failure.getFence().equals(shownFailures.put(session.getName(), failure.getFence()))) {
            printer.line("  " + Cell.of(SessionTable.failure(failure)).text());
        }
        if (session.getState() == Session.State.STATE_ENDED) {
            shownFailures.remove(session.getName());
        }
    }

    private static List<Cell> row(WatchSessionsResponse response, SessionEvent event) {
        Session session = event.getSession();
        return List.of(
                Cell.of(Wording.timeOfDay(response.getHeader().getLogTime())),
                Cell.of(Long.toString(response.getHeader().getRevision())),
                Cell.of(Wording.word(event.getChange())),
                Cell.of(Wording.id(session.getName())),
                Cell.of(session.getUser()),
                Cell.of(Wording.id(session.getHost())),
                SessionTable.state(session));
    }
}
