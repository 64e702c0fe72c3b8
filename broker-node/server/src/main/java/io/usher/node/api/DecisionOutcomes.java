package io.usher.node.api;

import io.usher.core.model.LogPosition;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.session.LaunchFailure;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.DecisionMapping;
import io.usher.node.api.mapping.SessionMapping;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decisions with the launches that failed after them. A failure is stored in its session, which may have ended, but the
 * help desk looks it up by the user's decisions.
 *
 * @param failures by the position of the decision
 */
record DecisionOutcomes(Map<LogPosition, LaunchFailure> failures) {

    /** Finds the failures for these decisions. */
    static DecisionOutcomes of(BrokerView view, List<Decision> decisions) {
        Map<LogPosition, LaunchFailure> failures = new HashMap<>();
        Stream<Session> live =
                decisions.stream().map(Decision::user).distinct().flatMap(user -> view.sessionsOf(user).stream());
        Stream.concat(live, view.endedSessions().stream())
                .map(Session::launchFailure)
                .filter(Optional::isPresent)
                .map(Optional::get)
                .forEach(failure -> failures.put(failure.launch().fence().position(), failure));
        return new DecisionOutcomes(failures);
    }

    io.usher.proto.v1.Decision toProto(Decision decision) {
        io.usher.proto.v1.Decision message = DecisionMapping.toProto(decision);
        LaunchFailure failure = failures.get(decision.position());
        return failure == null
                ? message
                : message.toBuilder()
                        .setLaunchFailure(SessionMapping.toProto(failure))
                        .build();
    }
}
