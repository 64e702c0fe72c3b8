package io.usher.node.agent.shadow;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.Reason;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ShadowQuestion;
import io.usher.proto.v1.StartShadowRequest;
import io.usher.proto.v1.StartShadowResponse.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A shell script plays {@code share-screen}, with a named pipe for its socket. */
@Timeout(60)
class ShadowsTest {

    private static final String ACCEPTED = "echo accepted " + "ab".repeat(32) + "; cat >/dev/null";
    private static final String AGREES = "mkfifo \"$2/socket\"; " + ACCEPTED;
    private static final ObservedSession CONNECTED = desktop(ObservedState.ACTIVE);
    private static final Admission REFUSED = new Admission.Refused(new Reason.Other("bad_shadow_ticket"));

    private volatile Duration now = Duration.ZERO;
    private String script = AGREES;
    private final Shadows shadows = new Shadows(desktop -> List.of("sh", "-c", script, "sh"), () -> now);

    @AfterEach
    void logOff() {
        shadows.observed(List.of());
    }

    @Test
    void aTicketAdmitsOneClientAndNoOtherTokenDoes() {
        String ticket = ticket("first");

        assertThat(shadows.admit("aUsersTicket")).isEmpty();
        assertThat(shadows.admit(ticket + "0")).contains(REFUSED);
        assertThat(shadows.admit(ticket)).containsInstanceOf(Admission.ToSocket.class);
        assertThat(shadows.admit(ticket)).contains(REFUSED);
    }

    @Test
    void aTicketExpires() {
        String ticket = ticket("first");
        now = Shadow.TICKET_LIFETIME.plusSeconds(1);

        assertThat(ticket("first")).isEqualTo(ticket);
        assertThat(shadows.admit(ticket)).contains(REFUSED);
    }

    @Test
    void theHelperStaysUntilTheUserDisconnects() {
        var end = admitted("first").listener().end().toCompletableFuture();
        now = Duration.ofHours(1);
        shadows.observed(List.of(CONNECTED));
        assertThat(end).isNotDone();

        shadows.observed(List.of(desktop(ObservedState.DISCONNECTED)));
        shadows.observed(List.of(CONNECTED));
        now = Duration.ofHours(2);
        shadows.observed(List.of(desktop(ObservedState.DISCONNECTED)));
        assertThat(end).as("a resized tab comes back").isNotDone();

        now = now.plus(Shadow.RECONNECT_TIMEOUT);
        shadows.observed(List.of(desktop(ObservedState.DISCONNECTED)));

        assertThat(end).isDone();
        assertThat(outcome("first").getFailure()).contains("consent has been used");
    }

    @Test
    void aResizeReplacesTheConnectionAndItsTicket() throws IOException {
        script = "mkfifo \"$2/resize\"; cat \"$2/resize\" & " + AGREES;
        String used = ticket("first");
        var first = (Admission.ToSocket) shadows.admit(used).orElseThrow();
        now = Duration.ofHours(1);

        Files.writeString(first.socket().resolveSibling("user/resize"), "resized\n");
        assertThat(first.listener().end()).succeedsWithin(Duration.ofSeconds(30));
        first.listener().left(true);

        assertThat(shadows.admit(used)).contains(REFUSED);
        assertThat(admitted("first").listener().end()).isNotDone();
    }

    @Test
    void aDesktopHasOneHelperAtATime() {
        Admission.ToSocket first = admitted("first");
        assertThat(outcome("second").getFailure()).contains("helped already");

        first.listener().left(true);

        assertThat(ticket("second")).isNotEmpty();
    }

    @Test
    void aRepeatedQuestionGetsTheSameAnswerWithoutAskingAgain() {
        script = "echo declined";
        Answer declined = outcome("first");
        script = AGREES;

        assertThat(declined.getShadow().getResponse().getOutcome()).isEqualTo(Outcome.OUTCOME_DECLINED);
        assertThat(outcome("first")).isEqualTo(declined);
    }

    @Test
    void aQuestionThatNobodyWaitsForIsWithdrawn() {
        script = "cat >/dev/null; echo unanswered";
        assertThat(ask("first", CONNECTED).getShadow().getResponse().getOutcome())
                .isEqualTo(Outcome.OUTCOME_WAITING);

        now = Shadow.POLL_TIMEOUT.plusSeconds(1);
        shadows.observed(List.of(CONNECTED));

        assertThat(outcome("first").getShadow().getResponse().getOutcome()).isEqualTo(Outcome.OUTCOME_UNANSWERED);
    }

    @Test
    void aUserWhoIsNotConnectedIsNotAsked() {
        assertThat(ask("first", desktop(ObservedState.DISCONNECTED)).getFailure())
                .contains("not connected");
    }

    @Test
    void theHelperReadsWhatTheHostLacks() {
        script = "echo failed install gxmessage";

        assertThat(outcome("first").getFailure()).isEqualTo("install gxmessage");
    }

    @Test
    void aLinkInPlaceOfTheSocketIsNotFollowed() {
        script = "mkfifo \"$2/other\"; ln -s \"$2/other\" \"$2/socket\"; " + ACCEPTED;

        assertThat(outcome("first").getOutcome()).isEqualTo(Answer.Outcome.OUTCOME_IMPOSSIBLE);
    }

    @Test
    void oneHelperCannotUseUpTheRequestsOfAHost() {
        script = "echo declined";
        for (int attempt = 0; attempt < Shadows.MAX_PER_HELPER; attempt++) {
            assertThat(outcome("" + attempt).getFailure()).isEmpty();
        }
        assertThat(outcome("more").getFailure()).contains("too many requests");
    }

    private Admission.ToSocket admitted(String attempt) {
        return (Admission.ToSocket) shadows.admit(ticket(attempt)).orElseThrow();
    }

    private String ticket(String attempt) {
        return outcome(attempt).getShadow().getResponse().getTicket();
    }

    private Answer outcome(String attempt) {
        Answer answer;
        do {
            answer = ask(attempt, CONNECTED);
        } while (answer.getShadow().getResponse().getOutcome() == Outcome.OUTCOME_WAITING);
        return answer;
    }

    private Answer ask(String attempt, ObservedSession desktop) {
        ShadowQuestion question = ShadowQuestion.newBuilder()
                .setHelper("user:hank")
                .setRequest(StartShadowRequest.newBuilder()
                        .setSession("sessions/s-1-0")
                        .setAttempt(attempt))
                .build();
        return shadows.answer(question, Optional.of(desktop))
                .toCompletableFuture()
                .join();
    }

    private static ObservedSession desktop(ObservedState state) {
        UserName user = new UserName(System.getProperty("user.name"));
        return new ObservedSession("desktop", user, state, Optional.empty(), Instant.EPOCH);
    }
}
