package io.usher.it.demo;

import com.google.protobuf.util.Timestamps;
import io.usher.it.client.CallOutcome;
import io.usher.it.client.CallingClient;
import io.usher.it.traffic.Farm;
import io.usher.node.process.DaemonThreads;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates users: each asks for the desktop or the application and connects to the assigned host. Several come at a
 * time. On a busy machine a ticket may expire before it is used; its user asks again, as real clients do. Thread-safe.
 */
final class People implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** How often a user asks until a host admits the user. */
    private static final int MAX_TICKETS = 5;
    /**
     * A host refuses a bad ticket at once. A later refusal comes from a host that waited without success for a broker,
     * or for its lease.
     */
    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    /** One of this many users wants the application. */
    private static final int APPLICATION_EVERY = 4;

    private final CallingClient client;
    private final int count;
    private final AtomicInteger next = new AtomicInteger();
    private final ConcurrentLinkedQueue<LogonResult> visits = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
     * Starts the users.
     *
     * @param count how many users
     * @param atATime how many of them ask at the same time
     */
    People(CallingClient client, int count, int atATime) {
        this.client = client;
        this.count = count;
        for (int i = 0; i < atATime; i++) {
            threads.add(DaemonThreads.named("people-" + i).newThread(this::come));
        }
        threads.forEach(Thread::start);
    }

    private void come() {
        for (int number = next.incrementAndGet(); number <= count; number = next.incrementAndGet()) {
            come(number);
        }
    }

    private void come(int number) {
        Way way = new Way("user-" + number);
        for (int tickets = 0; tickets < MAX_TICKETS && !way.letIn; tickets++) {
            CallOutcome<AssignSessionResponse> outcome = client.call(
                    SessionServiceGrpc.getAssignSessionMethod(),
                    AssignSessionRequest.newBuilder()
                            .setUser(way.user)
                            .setResource(
                                    "resources/" + (number % APPLICATION_EVERY == 0 ? Demo.APPLICATION : Demo.DESKTOP))
                            .setClientName("demo")
                            .setRequestId(Farm.newRequestId())
                            .build(),
                    TIMEOUT);
            if (outcome instanceof CallOutcome.Answered<AssignSessionResponse> answered) {
                way.goTo(answered.answer().getAssignment());
            } else {
                failures.add(way.user + ": " + outcome);
                return;
            }
        }
        visits.add(way.visit());
    }

    /** One user who connects to a desktop. */
    private static final class Way {

        private final String user;
        private Assignment assignment = Assignment.getDefaultInstance();
        private long firstAnswer;
        private boolean letIn;
        private int late;
        private int refused;

        Way(String user) {
            this.user = user;
        }

        void goTo(Assignment next) {
            long now = System.nanoTime();
            firstAnswer = late + refused == 0 ? now : firstAnswer;
            assignment = next;
            RdpClient.Answer answer = RdpClient.knock(next.getEndpoint(), next.getTicket());
            boolean atOnce = System.nanoTime() - now < AT_ONCE.toNanos();
            boolean good = System.currentTimeMillis() < Timestamps.toMillis(next.getTicketExpireTime());
            if (answer == RdpClient.Answer.LET_IN) {
                letIn = true;
            } else if (answer == RdpClient.Answer.REFUSED && good && atOnce) {
                refused++;
            } else {
                late++;
            }
        }

        LogonResult visit() {
            return new LogonResult(
                    user,
                    assignment.getSession(),
                    assignment.getHost(),
                    assignment.getFence(),
                    firstAnswer,
                    letIn,
                    late,
                    refused);
        }
    }

    /** Returns how many have connected to their host. */
    int arrived() {
        return visits.size();
    }

    /** Whether any user has not finished yet. */
    boolean isOver() {
        return threads.stream().noneMatch(Thread::isAlive);
    }

    List<LogonResult> visits() {
        return List.copyOf(visits);
    }

    /** Returns the users who got no answer, with their error. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        next.set(count);
        threads.forEach(Thread::interrupt);
    }
}
