package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.LaunchFailure;
import io.usher.proto.v1.Session;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Sessions in tables. */
public final class SessionTable {
    private SessionTable() {}

    /** Returns the layout, with ages relative to {@code now}. */
    public static TableLayout<Session> at(Instant now) {
        return new TableLayout<>(
                Session::getName,
                List.of(
                        Column.of("NAME", session -> Wording.id(session.getName())),
                        Column.of("USER", Session::getUser),
                        Column.of("RESOURCE", session -> Wording.id(session.getResource())),
                        Column.of("RUNNING", session -> ids(session.getRunningResourcesList())),
                        Column.wide("FURTHER", session -> ids(session.getFurtherResourcesList())),
                        Column.wide("POOL", session -> Wording.id(session.getPool())),
                        Column.of("HOST", session -> Wording.id(session.getHost())),
                        Column.toned("STATE", SessionTable::state),
                        Column.of("SINCE", session -> Wording.age(session.getStateTime(), now)),
                        Column.of("ACTION", session -> Wording.word(session.getPendingAction())),
                        Column.wide("CLIENT", SessionTable::client),
                        Column.wide("END-REASON", session -> Wording.word(session.getEndReason())),
                        Column.wide("ARRIVED", session -> session.getTicketRedeemed() ? "yes" : "no"),
                        Column.wide("HOST-KEY", Session::getHostKey),
                        Column.wide("FENCE", Session::getFence),
                        Column.wide("REVISION", session -> Long.toString(session.getRevision())),
                        Column.wide("REQUEST-ID", Session::getRequestId),
                        Column.wide(
                                "FAILED-LAUNCH",
                                session -> session.hasLaunchFailure() ? failure(session.getLaunchFailure()) : "")));
    }

    public static Cell state(Session session) {
        Cell.Tone tone = switch (session.getState()) {
            case STATE_ACTIVE -> Cell.Tone.GOOD;
            case STATE_IDLE, STATE_DISCONNECTED -> Cell.Tone.ATTENTION;
            case STATE_LOST -> Cell.Tone.BAD;
            default -> Cell.Tone.NORMAL;
        };
        return new Cell(Wording.state(session.getState()), tone);
    }

    /** A failed launch in one line. It contains text of the user, so it must be printed as a {@link Cell}. */
    public static String failure(LaunchFailure failure) {
        return Wording.id(failure.getResource()) + " could not be started at " + Wording.time(failure.getFailTime())
                + (failure.hasExitCode() ? ", exit code " + failure.getExitCode() : "")
                + (failure.getError().isEmpty() ? "" : ": " + failure.getError());
    }

    private static String ids(List<String> names) {
        return names.stream().map(Wording::id).collect(Collectors.joining(","));
    }

    private static String client(Session session) {
        if (session.getClientName().isEmpty() || session.getClientAddress().isEmpty()) {
            return session.getClientName() + session.getClientAddress();
        }
        return session.getClientName() + "@" + session.getClientAddress();
    }
}
