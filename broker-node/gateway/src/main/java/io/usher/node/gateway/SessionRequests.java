package io.usher.node.gateway;

import io.usher.client.SiteClient;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the brokers of a site for the sessions of RDP clients. Thread-safe. */
public final class SessionRequests {
    private static final Logger LOG = LoggerFactory.getLogger(SessionRequests.class);

    /** A query for the sessions of a user gives each broker this share of the time for a request. */
    private static final int LOOKS = 10;

    private final SiteClient brokers;

    /** The outcome of a request. */
    sealed interface Answer {

        /** The user has a session. */
        record Granted(Assignment assignment) implements Answer {}

        /**
         * The user gets no session.
         *
         * @param reason name of an ErrorReason without its prefix, or of a status, in lower case
         * @param message the broker's own message
         */
        record Refused(String reason, String message) implements Answer {}
    }

    /** Creates a client whose requests take as long as the calls of {@code brokers} may. */
    public SessionRequests(SiteClient brokers) {
        this.brokers = brokers;
    }

    /** Asks for a session; the answer comes within the limit and never fails. */
    CompletionStage<Answer> ask(AssignSessionRequest request) {
        return brokers.assign(request)
                .handle((response, cause) -> cause == null
                        ? new Answer.Granted(response.getAssignment())
                        : new Answer.Refused(CallFailures.reason(cause), CallFailures.message(cause)));
    }

    /** Asks for the sessions under a name; without an answer in time there are none. */
    CompletionStage<TruncatedNames.Known> known(String user) {
        return brokers.callAsync(
                        SessionServiceGrpc.getListSessionsMethod(),
                        ListSessionsRequest.newBuilder().setUser(user).build(),
                        brokers.timeout().dividedBy(LOOKS))
                .thenApply(response -> known(response.getSessionsList()))
                .exceptionally(cause -> {
                    LOG.debug("could not query the brokers for existing sessions", cause);
                    return TruncatedNames.Known.NOBODY;
                });
    }

    private static TruncatedNames.Known known(List<Session> sessions) {
        if (sessions.isEmpty()) {
            return TruncatedNames.Known.NOBODY;
        }
        return sessions.stream().anyMatch(session -> !session.getHostKey().isEmpty())
                ? TruncatedNames.Known.DESKTOP
                : TruncatedNames.Known.SOMEBODY;
    }
}
