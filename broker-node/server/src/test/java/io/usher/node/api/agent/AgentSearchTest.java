package io.usher.node.api.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;
import io.usher.node.api.agent.BrokerAgents.PasswordHosts;
import io.usher.node.api.agent.BrokerAgents.SurveyReply;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AgentSearchTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @ParameterizedTest
    @EnumSource(names = {"OUTCOME_DONE", "OUTCOME_ACCOUNT_LOCKED"})
    void findsAnAgentThatMovesAwayFromALostBroker(Outcome outcome) {
        Answer answer = Answer.newBuilder().setOutcome(outcome).build();
        FakeAgents survivor = new FakeAgents();
        survivor.reply = CompletableFuture.completedFuture(Optional.empty());
        CompletionStage<Answer> found = AgentSearch.ask(
                List.of(survivor, new FakeAgents()),
                new HostId("h1"),
                Question.getDefaultInstance(),
                Deadline.after(LIMIT));

        survivor.reply = CompletableFuture.completedFuture(Optional.of(answer));

        assertThat(found).succeedsWithin(LIMIT).isEqualTo(answer);
    }

    private static final class FakeAgents implements BrokerAgents {
        private volatile CompletionStage<Optional<Answer>> reply = new CompletableFuture<>();

        @Override
        public CompletionStage<Optional<Answer>> ask(HostId host, Question question) {
            return reply;
        }

        @Override
        public CompletionStage<List<PasswordHosts>> find(UserName user) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<List<SurveyReply>> survey(
                List<HostId> hosts, ApplicationQuestion question, Duration timeout) {
            throw new UnsupportedOperationException();
        }
    }
}
