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

/** The agents connected to one broker, local or remote. */
public interface BrokerAgents {

    /**
     * The hosts of one pool that may see a user's password.
     *
     * @param hosts how many there are
     * @param connected how many of their agents are connected to the broker
     * @param best the best of those that check passwords, in order; at most {@link #MAX}
     */
    record PasswordHosts(PoolId pool, int hosts, int connected, List<HostId> best) {
        /** A name that no host knows is looked up on so many hosts of each pool. */
        static final int MAX = 8;

        public PasswordHosts {
            best = List.copyOf(best);
        }
    }

    /**
     * What an agent said about applications.
     *
     * @param answer empty if the agent answers no such questions
     * @param helperProblem why its host has no session helper; empty if it has one or cannot have one
     */
    record SurveyReply(HostId host, Optional<ApplicationAnswer> answer, String helperProblem) {}

    /** Returns this broker's candidate hosts for each pool that has any. */
    CompletionStage<List<PasswordHosts>> find(UserName user);

    /** Asks the agent of a host; empty if it is not connected to the broker. */
    CompletionStage<Optional<Answer>> ask(HostId host, Question question);

    /** Asks many agents at once. Those that are not connected to the broker or do not answer in time are left out. */
    CompletionStage<List<SurveyReply>> survey(List<HostId> hosts, ApplicationQuestion question, Duration timeout);

    /** Returns how long an agent may take. PAM may have to wait for a directory service. */
    static Duration timeLimit(Question question) {
        return Duration.ofSeconds(question.hasCheckPassword() || question.hasCheckAccount() ? 8 : 5);
    }
}
