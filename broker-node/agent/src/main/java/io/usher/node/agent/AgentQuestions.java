package io.usher.node.agent;

import io.usher.node.agent.catalog.ApplicationAnswers;
import io.usher.node.agent.health.HostChecks;
import io.usher.node.agent.logon.LogonAnswers;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.shadow.Shadows;
import io.usher.node.agent.slice.UserSlices;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Register;
import io.usher.proto.v1.ConnectResponse.Question;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Passes each question of a broker to the part of the agent that answers it.
 *
 * @param logons answers portals; empty for a host that does not
 * @param applications reports the installed applications; empty for a host that does not
 * @param shadows shares screens with the help desk; empty for a host that does not
 * @param checks of its health; empty for a host that reports none
 * @param onPortalLogon receives the sessions/{session} to which a portal is about to connect
 * @param slices measures and limits users; empty for a host without systemd
 */
public record AgentQuestions(
        Optional<LogonAnswers> logons,
        Optional<ApplicationAnswers> applications,
        Optional<Shadows> shadows,
        Optional<HostChecks> checks,
        Consumer<String> onPortalLogon,
        Optional<UserSlices> slices) {

    /** For a simulated host. */
    public static final AgentQuestions NONE = new AgentQuestions(Optional.empty(), Optional.empty());

    /** For a host that treats portals like other clients. */
    public AgentQuestions(
            Optional<LogonAnswers> logons,
            Optional<ApplicationAnswers> applications,
            Optional<Shadows> shadows,
            Optional<HostChecks> checks) {
        this(logons, applications, shadows, checks, session -> {}, Optional.empty());
    }

    /** For a host that shares no screens and checks nothing. */
    public AgentQuestions(Optional<LogonAnswers> logons, Optional<ApplicationAnswers> applications) {
        this(logons, applications, Optional.empty(), Optional.empty());
    }

    /** Returns the fields of a registration that tell brokers what they may ask. */
    Register capabilities() {
        return Register.newBuilder()
                .setPreparesLogons(logons.isPresent())
                .setChecksPasswords(logons.filter(LogonAnswers::checksPasswords).isPresent())
                .setChecksAccounts(logons.filter(LogonAnswers::checksPasswords).isPresent())
                .setListsApplications(applications.isPresent())
                .setSharesScreens(shadows.isPresent())
                .build();
    }

    /** Called by the agent's loop, and does not block it. */
    CompletionStage<Answer> answer(Question question, Presence presence, SessionHelpers helpers) {
        if (question.hasPrepareLogon()) {
            onPortalLogon.accept(question.getPrepareLogon().getSession());
            presence.expectPortalLogon(question.getPrepareLogon().getSession());
        }
        Optional<CompletionStage<Answer>> answer = switch (question.getQuestionCase()) {
            case APPLICATIONS -> applications.map(installed -> installed.answer(question));
            case CHECK_HOST ->
                checks.map(host -> host.report()
                        .thenApply(result -> Answer.newBuilder()
                                .setId(question.getId())
                                .setOutcome(Answer.Outcome.OUTCOME_DONE)
                                .setHostCheck(result)
                                .build()));
            case USERS ->
                question.getUsers().hasScreenLock()
                        ? Optional.of(helpers.screenLock(question))
                        : slices.map(users -> users.answers().answer(question, presence.entries()));
            case SHADOW ->
                shadows.map(host -> host.answer(
                                question.getShadow(),
                                presence.desktop(
                                        question.getShadow().getRequest().getSession()))
                        .thenApply(result ->
                                result.toBuilder().setId(question.getId()).build()));
            default ->
                logons.map(accounts -> accounts.answer(
                        question,
                        presence.names(),
                        presence.desktop(question.getPrepareLogon().getSession())
                                .map(ObservedSession::user)));
        };
        return answer.orElseGet(() -> CompletableFuture.completedFuture(Answer.newBuilder()
                .setId(question.getId())
                .setOutcome(Answer.Outcome.OUTCOME_IMPOSSIBLE)
                .setFailure("its agent does not support this request")
                .build()));
    }
}
