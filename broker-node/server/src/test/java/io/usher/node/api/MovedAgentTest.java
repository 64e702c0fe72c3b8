package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Password checks while two brokers have a stream of the same agent, because it could not close the older one. */
class MovedAgentTest extends SignedInSite {

    private final Agents previous = new Agents();

    MovedAgentTest() throws IOException {
        agents.answers.put("lab-1", accepted("vera"));
        previous.answers.put("lab-1", outcome(Outcome.OUTCOME_TOO_SLOW));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void thePasswordGoesOnlyToTheBrokerThatReachesTheAgent(int positionOfPrevious) {
        brokers.add(positionOfPrevious, previous);

        assertThat(check("vera").getAccepted()).isTrue();

        assertThat(passwordChecks(agents)).hasSize(1);
        assertThat(passwordChecks(previous)).isEmpty();
    }

    @Test
    void noPasswordIsSentIfNeitherBrokerReachesTheAgent() {
        brokers.add(previous);
        agents.answers.putAll(previous.answers);

        assertThat(Errors.of(() -> check("vera")).reason()).isEqualTo("PASSWORD_CHECK_TOO_SLOW");

        assertThat(passwordChecks(agents)).isEmpty();
        assertThat(passwordChecks(previous)).isEmpty();
    }

    private static List<Question> passwordChecks(Agents broker) {
        return broker.questions.stream().filter(Question::hasCheckPassword).toList();
    }
}
