package io.usher.node.gateway;

import com.google.common.base.Throwables;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.Assignment;
import java.util.concurrent.CompletionStage;

/**
 * Decides whether an RDP client whose host has not answered tries another one.
 *
 * @param attempt which of the client's hosts this is, from 1
 */
public record HostFailover(LogonReports reports, int attempt) {
    /** Long enough for TCP to repeat a lost SYN. */
    public static final int CONNECT_MILLIS = 3_000;

    private static final int MAX_HOSTS = 3;

    public static HostFailover first(LogonReports reports) {
        return new HostFailover(reports, 1);
    }

    public HostFailover next() {
        return new HostFailover(reports, attempt + 1);
    }

    /** Reports the failure, and returns whether to request another assignment. */
    public CompletionStage<Boolean> failed(Assignment assignment, Throwable cause) {
        String detail = String.join(", ", AssigningRouter.endpoints(assignment)) + ": "
                + Sockets.errorMessage(Throwables.getRootCause(cause));
        return reports.failed(assignment.getSession(), assignment.getFence(), LogonReports.outcomeOf(cause), detail)
                .thenApply(response -> response.getReleased() && attempt < MAX_HOSTS);
    }
}
