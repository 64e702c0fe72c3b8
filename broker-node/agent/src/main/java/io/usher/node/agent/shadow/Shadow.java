package io.usher.node.agent.shadow;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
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

/**
 * One request to see a desktop, from the question on its screen until the helper leaves. The helper needs a new
 * connection, with a new ticket, for each size of the screen. Thread-safe.
 */
final class Shadow {

    /** The tickets of users are base64url, which has no dot. */
    static final String TICKET_PREFIX = "shadow.";

    static final Duration TICKET_LIFETIME = Duration.ofSeconds(30);

    /** A helper who has not asked again for so long has closed the tab. */
    static final Duration POLL_TIMEOUT = Duration.ofSeconds(20);

    /** A tab that is resized disconnects, and is back within this time. */
    static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(Shadow.class);

    /** Well below the time that one attempt of a gateway's call may take. */
    private static final Duration LONGEST_POLL = Duration.ofSeconds(1);

    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final ShadowQuestion question;
    private final ObservedSession desktop;
    private final String id = UUID.randomUUID().toString();
    private final BootClock clock;
    private final CompletableFuture<Answer> outcome = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private Optional<Path> socket = Optional.empty();
    private Connection connection = new Connection();
    private boolean isTicketUsed;
    private Optional<Duration> disconnectedAt = Optional.empty();
    private Optional<Duration> endedAt = Optional.empty();

    /** The last poll before the outcome, or the last resize, from which the ticket's lifetime counts. */
    private Duration polledAt;

    Shadow(ShadowQuestion question, ObservedSession desktop, BootClock clock) {
        this.question = question;
        this.desktop = desktop;
        this.clock = clock;
        this.polledAt = clock.sinceBoot();
    }

    ShadowQuestion question() {
        return question;
    }

    boolean isOf(ObservedSession other) {
        return desktop.key().equals(other.key());
    }

    void start(List<String> program) {
        DaemonThreads.start("agent-shadow", () -> run(program));
    }

    private void run(List<String> program) {
        try (SharingProcess process = SharingProcess.start(program, desktop.user(), question)) {
            var _ = ended.thenRun(process::stop);
            Answer answer = answer(process);
            if (answer.getShadow().getResponse().getOutcome() != Outcome.OUTCOME_ACCEPTED) {
                // The helper may ask again as soon as the answer is out.
                stop();
            }
            outcome.complete(answer);
            while (process.awaitResize()) {
                renewTicket();
            }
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

    private synchronized void renewTicket() {
        if (isTicketUsed && !hasEnded()) {
            Connection previous = connection;
            connection = new Connection();
            isTicketUsed = false;
            polledAt = clock.sinceBoot();
            previous.closed.complete(null);
        }
    }

    private synchronized Answer withTicket(Answer answer) {
        StartShadowResponse response = answer.getShadow().getResponse();
        if (response.getOutcome() != Outcome.OUTCOME_ACCEPTED) {
            return answer;
        }
        return isTicketUsed
                ? Shadows.failure("the user's consent has been used; ask again")
                : done(response.toBuilder().setTicket(connection.ticket));
    }

    /** Returns the outcome, or soon that there is none yet. */
    synchronized CompletionStage<Answer> poll(Duration now) {
        if (!outcome.isDone()) {
            polledAt = now;
        }
        return outcome.thenApply(this::withTicket)
                .completeOnTimeout(
                        done(response(Outcome.OUTCOME_WAITING)), LONGEST_POLL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Admits the first client that has the ticket. */
    synchronized Optional<Admission> admit(String token, Duration now) {
        boolean isRight = MessageDigest.isEqual(token.getBytes(US_ASCII), connection.ticket.getBytes(US_ASCII));
        if (!isRight || isTicketUsed || socket.isEmpty() || hasEnded() || isAbandoned(now)) {
            return Optional.empty();
        }
        isTicketUsed = true;
        LOG.info(
                "shadow began session={} helper={} control={}",
                session(),
                question.getHelper(),
                question.getRequest().getControl());
        return Optional.of(new Admission.ToSocket(session(), socket.get(), Optional.empty(), connection));
    }

    synchronized boolean isAbandoned(Duration now) {
        return !isTicketUsed && now.minus(polledAt).compareTo(outcome.isDone() ? TICKET_LIFETIME : POLL_TIMEOUT) > 0;
    }

    /** Notes whether the user is connected, and returns whether the user has left for more than a resize. */
    synchronized boolean hasUserLeft(boolean isConnected, Duration now) {
        disconnectedAt = isConnected ? Optional.empty() : disconnectedAt.or(() -> Optional.of(now));
        return disconnectedAt
                .filter(since -> now.minus(since).compareTo(RECONNECT_TIMEOUT) >= 0)
                .isPresent();
    }

    /** The helper's page repeats its question after each connection, which must not ask the user again. */
    synchronized boolean canBeForgotten(Duration now) {
        return endedAt.filter(since -> now.minus(since).compareTo(REMEMBERED) > 0)
                .isPresent();
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    synchronized void stop() {
        endedAt = endedAt.or(() -> Optional.of(clock.sinceBoot()));
        ended.complete(null);
        connection.closed.complete(null);
    }

    private synchronized void stopUnlessReplaced(Connection left) {
        if (left.equals(connection)) {
            stop();
        }
    }

    /** A ticket is sent before TLS begins, so it never admits a second connection. */
    private final class Connection implements ConnectionListener {
        private final String ticket = TICKET_PREFIX + UUID.randomUUID();
        private final CompletableFuture<Void> closed = new CompletableFuture<>();

        @Override
        public CompletionStage<Void> end() {
            return closed;
        }

        @Override
        public void left(boolean wasAnswered) {
            stopUnlessReplaced(this);
        }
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
