package io.usher.node.api.agent;

import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.security.UserName;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectResponse.Question;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The agents whose streams end at one broker: this one or another. */
public interface BrokerAgents {

    /**
     * The hosts of one pool that may see a user's password.
     *
     * @param hosts how many there are
     * @param connected how many of their agents are connected to the broker
     * @param host the best of those that check passwords
     */
    record PasswordHosts(PoolId pool, int hosts, int connected, Optional<HostId> host) {}

    /**
     * What an agent said about applications.
     *
     * @param answer empty if the agent answers no such questions
     * @param helperProblem why its host has no session helper; empty if it has one or cannot have one
     */
    record SurveyReply(HostId host, Optional<ApplicationAnswer> answer, String helperProblem) {}

    /** Returns what the broker has of each pool with such hosts. */
    CompletionStage<List<PasswordHosts>> find(UserName user);

    /** Asks the agent of a host; empty if it is not connected to the broker. */
    CompletionStage<Optional<Answer>> ask(HostId host, Question question);

    /** Asks many agents at once. Those that are not connected to the broker or do not answer in time are left out. */
    CompletionStage<List<SurveyReply>> survey(List<HostId> hosts, ApplicationQuestion question, Duration timeout);

    /** Returns how long an agent may take. PAM may have to wait for a directory service. */
    static Duration timeLimit(Question question) {
        return Duration.ofSeconds(question.hasCheckPassword() ? 8 : 5);
    }
}
