package io.usher.node.agent.shadow;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.ConnectionListener;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ShadowAnswer;
import io.usher.proto.v1.ShadowQuestion;
import io.usher.proto.v1.StartShadowResponse;
import io.usher.proto.v1.StartShadowResponse.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request to see a desktop, from the question on its screen to the end of the helper's connection. Thread-safe. */
final class Shadow implements ConnectionListener {

    /** The tickets of users are base64url, which has no dot. */
    static final String TICKET_PREFIX = "shadow.";

    static final Duration TICKET_LIFETIME = Duration.ofSeconds(30);

    /** A helper who has not asked again for so long has closed the tab. */
    static final Duration POLL_TIMEOUT = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(Shadow.class);

    /** Well below the time that one attempt of a gateway's call may take. */
    private static final Duration LONGEST_POLL = Duration.ofSeconds(1);

    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final ShadowQuestion question;
    private final ObservedSession desktop;
    private final String id = UUID.randomUUID().toString();
    private final String ticket = TICKET_PREFIX + UUID.randomUUID();
    private final CompletableFuture<Answer> outcome = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private Optional<Path> socket = Optional.empty();
    private boolean isTicketUsed;

    /** The last poll before the outcome, from which the ticket's lifetime counts. */
    private Duration polledAt;

    Shadow(ShadowQuestion question, ObservedSession desktop, Duration now) {
        this.question = question;
        this.desktop = desktop;
        this.polledAt = now;
    }

    ShadowQuestion question() {
        return question;
    }

    boolean isOf(ObservedSession other) {
        return desktop.key().equals(other.key());
    }

    void start(List<String> program) {
        Thread thread = new Thread(() -> run(program), "agent-shadow");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(List<String> program) {
        try (SharingProcess process = SharingProcess.start(program, desktop.user(), question)) {
            var unused = ended.thenRun(process::stop);
            Answer answer = answer(process);
            if (answer.getShadow().getResponse().getOutcome() != Outcome.OUTCOME_ACCEPTED) {
                // The helper may ask again as soon as the answer is out.
                ended.complete(null);
            }
            outcome.complete(answer);
            process.awaitExit();
        } catch (IOException e) {
            LOG.warn("could not share the screen of session={}", session(), e);
            outcome.complete(Shadows.failure("its agent failed; the agent's log says why"));
        } finally {
            stop();
            LOG.info("shadow ended session={} helper={}", session(), question.getHelper());
        }
    }

    private Answer answer(SharingProcess process) throws IOException {
        String line = process.readOutcome();
        if (line.matches("accepted [0-9a-f]{64}")) {
            shared(process.takeSocket());
            return done(response(Outcome.OUTCOME_ACCEPTED)
                    .setTicket(ticket)
                    .setCertificateSha256(ByteString.copyFrom(HexFormat.of().parseHex(argument(line)))));
        }
        if (line.equals("declined") || line.equals("unanswered")) {
            return done(response(line.equals("declined") ? Outcome.OUTCOME_DECLINED : Outcome.OUTCOME_UNANSWERED));
        }
        return Shadows.failure(
                line.startsWith("failed ") ? argument(line) : "share-screen failed on its host: " + line);
    }

    private static String argument(String line) {
        return line.substring(line.indexOf(' ') + 1);
    }

    private synchronized void shared(Path at) {
        socket = Optional.of(at);
    }

    /** Returns the outcome, or soon that there is none yet. */
    synchronized CompletionStage<Answer> poll(Duration now) {
        if (!outcome.isDone()) {
            polledAt = now;
        }
        return outcome.copy()
                .completeOnTimeout(
                        done(response(Outcome.OUTCOME_WAITING)), LONGEST_POLL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Admits the first client that has the ticket. */
    synchronized Optional<Admission> admit(String token, Duration now) {
        boolean isRight = MessageDigest.isEqual(token.getBytes(US_ASCII), ticket.getBytes(US_ASCII));
        if (!isRight || isTicketUsed || socket.isEmpty() || hasEnded() || isAbandoned(now)) {
            return Optional.empty();
        }
        isTicketUsed = true;
        LOG.info(
                "shadow began session={} helper={} control={}",
                session(),
                question.getHelper(),
                question.getRequest().getControl());
        return Optional.of(new Admission.ToSocket(session(), socket.get(), this));
    }

    synchronized boolean isAbandoned(Duration now) {
        return !isTicketUsed && now.minus(polledAt).compareTo(outcome.isDone() ? TICKET_LIFETIME : POLL_TIMEOUT) > 0;
    }

    synchronized boolean canBeForgotten(Duration now) {
        return hasEnded() && now.minus(polledAt).compareTo(REMEMBERED) > 0;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    void stop() {
        ended.complete(null);
    }

    @Override
    public CompletionStage<Void> end() {
        return ended;
    }

    @Override
    public void left(boolean wasAnswered) {
        stop();
    }

    private String session() {
        return question.getRequest().getSession();
    }

    private static StartShadowResponse.Builder response(Outcome outcome) {
        return StartShadowResponse.newBuilder().setOutcome(outcome);
    }

    private Answer done(StartShadowResponse.Builder response) {
        return Answer.newBuilder()
                .setOutcome(Answer.Outcome.OUTCOME_DONE)
                .setShadow(ShadowAnswer.newBuilder().setId(id).setResponse(response))
                .build();
    }
}
