package io.usher.node.agent.slice;

import com.google.common.base.Stopwatch;
import io.usher.node.agent.load.LoadSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.UsersAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Answers what the users of the host use, and kills their detached jobs on request. Called by the agent's loop. */
public final class UsageAnswers {
    /** Brokers wait 5 seconds. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Executor threads = Executors.newCachedThreadPool(DaemonThreads.named("host-usage"));
    private final ControlGroups groups;
    private final Logind logind;
    private final Supplier<Map<String, Login>> logins;
    private final LoadSource host;
    private CompletableFuture<Answer> measurement = CompletableFuture.completedFuture(Answer.getDefaultInstance());

    private interface Work {
        Answer.Builder perform() throws IOException, SessionSourceException, InterruptedException;
    }

    UsageAnswers(ControlGroups groups, Logind logind, Supplier<Map<String, Login>> logins, LoadSource host) {
        this.groups = groups;
        this.logind = logind;
        this.logins = logins;
        this.host = host;
    }

    /** Does not block. Questions that come during a measurement share it. */
    public CompletionStage<Answer> answer(Question question, List<InventoryEntry> inventory) {
        if (question.getUsers().hasUsage() && measurement.isDone()) {
            measurement = start(() -> measure(inventory));
        }
        return (question.getUsers().hasUsage()
                        ? measurement
                        : start(() -> endJobs(question.getUsers().getEndJobs())))
                .thenApply(answer -> answer.toBuilder().setId(question.getId()).build());
    }

    private CompletableFuture<Answer> start(Work work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.perform().build();
                    } catch (IOException | SessionSourceException e) {
                        return failure(Outcome.OUTCOME_TRY_AGAIN, String.valueOf(e.getMessage()))
                                .build();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        return failure(Outcome.OUTCOME_TRY_AGAIN, "its agent is stopping")
                                .build();
                    }
                },
                threads);
    }

    private Answer.Builder measure(List<InventoryEntry> inventory)
            throws IOException, SessionSourceException, InterruptedException {
        Map<String, Login> byKey = logins.get();
        Map<String, String> sessions = new HashMap<>();
        for (InventoryEntry entry : inventory) {
            Login login = byKey.get(entry.getKey());
            if (login != null) {
                sessions.put(login.id(), entry.getSession());
            }
        }
        return Answer.newBuilder()
                .setOutcome(Outcome.OUTCOME_DONE)
                .setUsers(UsersAnswer.newBuilder()
                        .setUsage(new UsageMeter(groups).measure(logind.openIds(), sessions, host.sample())));
    }

    private Answer.Builder endJobs(String user) throws IOException, SessionSourceException, InterruptedException {
        for (long uid : groups.users()) {
            if (groups.name(uid).equals(user)) {
                // In this order, a login that opens meanwhile is not taken for a closed one.
                List<Unit> units = groups.units(uid);
                UserSlice slice = UserSlice.of(uid, units, logind.openIds());
                if (!slice.jobs().isEmpty()) {
                    return kill(uid, slice);
                }
            }
        }
        return failure(Outcome.OUTCOME_IMPOSSIBLE, "that user has no detached jobs there");
    }

    private Answer.Builder kill(long uid, UserSlice slice)
            throws IOException, SessionSourceException, InterruptedException {
        List<Unit> jobs = slice.jobs();
        if (slice.logins().isEmpty() && !logind.lingers(uid)) {
            logind.terminate(uid);
        }
        Stopwatch time = Stopwatch.createStarted();
        while (jobs.stream().map(Unit::directory).anyMatch(ControlGroups::isPopulated)) {
            if (time.elapsed().compareTo(KILL_TIMEOUT) > 0) {
                return failure(Outcome.OUTCOME_IMPOSSIBLE, "some still run; they may hang at a mount, or be restarted");
            }
            for (Unit job : jobs) {
                ControlGroups.kill(job.directory());
            }
            Thread.sleep(PAUSE);
        }
        return Answer.newBuilder().setOutcome(Outcome.OUTCOME_DONE);
    }

    private static Answer.Builder failure(Outcome outcome, String why) {
        return Answer.newBuilder().setOutcome(outcome).setFailure(why);
    }
}
