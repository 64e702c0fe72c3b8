package io.usher.node.agent.catalog;

import com.google.protobuf.ByteString;
import io.usher.node.process.DaemonThreads;
import io.usher.node.wire.ApplicationLists;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers questions about the applications of this host. Files are read only when a broker asks, on threads that end
 * when they are idle, so that a slow disk cannot hold up the agent. Thread-safe.
 */
public final class ApplicationAnswers {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationAnswers.class);
    /** Long enough for the questions of one listing, short enough for a package that was just installed. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(3);

    private static final int PAGE_BYTES = 48 << 10;
    private static final int MAX_WAITING = 32;

    private final SearchPaths paths;
    private final Executor listing = thread("agent-applications");
    /** Separate, since converting an icon can take seconds. */
    private final Executor icons = thread("agent-icons");

    private Optional<HostCatalog> cached = Optional.empty();
    private long cachedAt;

    public ApplicationAnswers(SearchPaths paths) {
        this.paths = paths;
    }

    /** Returns the answers of a process with this environment. */
    public static ApplicationAnswers of(Map<String, String> environment) {
        return new ApplicationAnswers(SearchPaths.of(environment));
    }

    /** Returns the answer to a question, also when the work fails. Does not block. */
    public CompletionStage<Answer> answer(Question question) {
        ApplicationQuestion asked = question.getApplications();
        Answer.Builder answer = Answer.newBuilder().setId(question.getId());
        try {
            return CompletableFuture.supplyAsync(() -> complete(answer, asked), asked.hasIconOf() ? icons : listing);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(answer.setOutcome(Outcome.OUTCOME_TRY_AGAIN)
                    .setFailure("its agent is busy with earlier requests")
                    .build());
        }
    }

    private Answer complete(Answer.Builder answer, ApplicationQuestion question) {
        try {
            return answer.setApplications(result(question))
                    .setOutcome(Outcome.OUTCOME_DONE)
                    .build();
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not answer a request for installed applications", e);
            return answer.setOutcome(Outcome.OUTCOME_IMPOSSIBLE)
                    .setFailure("its agent failed; the agent's log says why")
                    .build();
        }
    }

    private ApplicationAnswer.Builder result(ApplicationQuestion question) throws IOException {
        ApplicationAnswer.Builder result = ApplicationAnswer.newBuilder();
        return switch (question.getQuestionCase()) {
            case DIGEST -> result.setDigest(ApplicationLists.digest(catalog().entries()));
            case LIST_FROM -> page(catalog(), question.getListFrom());
            case ICON_OF ->
                result.setIcon(catalog()
                        .icon(question.getIconOf())
                        .map(ByteString::copyFrom)
                        .orElse(ByteString.EMPTY));
            case CHECK -> result.setInstalled(isInstalled(question.getCheck()));
            case QUESTION_NOT_SET -> throw new IllegalArgumentException("unknown request; upgrade the agent");
        };
    }

    private boolean isInstalled(ApplicationQuestion.Check check) throws IOException {
        return (check.getProgram().isEmpty()
                        || paths.program(check.getProgram()).isPresent())
                && (check.getApplication().isEmpty() || catalog().has(check.getApplication()));
    }

    private static ApplicationAnswer.Builder page(HostCatalog catalog, int from) {
        List<ApplicationAnswer.Entry> entries = catalog.entries();
        ApplicationAnswer.Builder page =
                ApplicationAnswer.newBuilder().addAllSkipped(from == 0 ? catalog.skipped() : List.of());
        int next = from;
        int bytes = 0;
        while (next < entries.size() && bytes < PAGE_BYTES) {
            bytes += entries.get(next).getSerializedSize();
            page.addEntries(entries.get(next++));
        }
        return page.setMore(next < entries.size());
    }

    private synchronized HostCatalog catalog() throws IOException {
        if (cached.isEmpty() || System.nanoTime() - cachedAt > CACHE_TIME.toNanos()) {
            cached = Optional.of(new HostCatalog(paths));
            cachedAt = System.nanoTime();
        }
        return cached.orElseThrow();
    }

    private static Executor thread(String name) {
        return DaemonThreads.onDemand(name, 1, MAX_WAITING);
    }
}
