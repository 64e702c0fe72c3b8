package io.usher.node.agent;

import io.usher.node.agent.catalog.ApplicationAnswers;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Register;
import io.usher.proto.v1.ConnectResponse.Question;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Passes each question of a broker to the part of the agent that answers it.
 *
 * @param logons answers portals; empty for a host that does not
 * @param applications reports the installed applications; empty for a host that does not
 */
public record AgentQuestions(Optional<LogonAnswers> logons, Optional<ApplicationAnswers> applications) {

    /** For a simulated host. */
    public static final AgentQuestions NONE = new AgentQuestions(Optional.empty(), Optional.empty());

    /** Returns the fields of a registration that tell brokers what they may ask. */
    Register capabilities() {
        return Register.newBuilder()
                .setPreparesLogons(logons.isPresent())
                .setChecksPasswords(logons.filter(LogonAnswers::checksPasswords).isPresent())
                .setChecksAccounts(logons.filter(LogonAnswers::checksPasswords).isPresent())
                .setListsApplications(applications.isPresent())
                .build();
    }

    /** Called by the agent's loop, and does not block it. */
    CompletionStage<Answer> answer(Question question, Presence presence) {
        Optional<CompletionStage<Answer>> answer = question.hasApplications()
                ? applications.map(installed -> installed.answer(question))
                : logons.map(accounts -> accounts.answer(
                        question,
                        presence.names(),
                        presence.desktopOwner(question.getPrepareLogon().getSession())));
        return answer.orElseGet(() -> CompletableFuture.completedFuture(Answer.newBuilder()
                .setId(question.getId())
                .setOutcome(Answer.Outcome.OUTCOME_IMPOSSIBLE)
                .setFailure("its agent does not support this request")
                .build()));
    }
}
