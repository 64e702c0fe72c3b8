package io.usher.it.history;

import com.google.protobuf.Message;
import io.usher.core.model.LogPosition;
import io.usher.it.client.CallOutcome;
import io.usher.proto.v1.ResponseHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks a history against the committed log. Every answer names its position in the log, so that no search is needed:
 * the log is replayed once through the core, and each answer is compared at its position. A history that passes is
 * linearizable, and each request had its effect once.
 */
public final class WitnessCheck {

    static final String LOST = "acknowledged and not in the log";
    static final String UNWANTED = "in the log although reported as not done";
    static final String WRONG_ANSWER = "answer differs from the log";
    static final String WRONG_READ = "read differs from the log";
    static final String STALE = "older than an earlier answer";
    static final String FAULT = "a broker reported a defect";

    private final CommittedLog log;
    private final List<Violation> violations = new ArrayList<>();
    /** The positions of each request in the log, each with the expected answer. */
    private final Map<String, NavigableMap<LogPosition, ExpectedAnswer>> byRequest = new LinkedHashMap<>();
    /** The expected answer of each command. */
    private final Map<LogPosition, ExpectedAnswer> byPosition = new TreeMap<>();

    private WitnessCheck(CommittedLog log) {
        this.log = log;
    }

    /** Checks everything that the records allow; no violations means that all guarantees held. */
    public static List<Violation> check(History history, CommittedLog log) {
        WitnessCheck check = new WitnessCheck(log);
        List<ObservedChange> changes = check.replay(history.operations());
        check.compareAnswers(history.operations());
        check.checkRealTime(history.operations());
        history.watches().forEach(watch -> check.violations.addAll(WatchCheck.check(watch, changes)));
        check.violations.addAll(HostCheck.check(history, check.carriedOut()));
        return List.copyOf(check.violations);
    }

    /** Counts what the run has exercised. */
    public static Coverage coverage(History history, CommittedLog log) {
        return Coverage.of(history.operations(), log);
    }

    private List<ObservedChange> replay(List<Operation> operations) {
        List<Operation> reads = operations.stream()
                .filter(ReadCheck::isRead)
                .sorted(Comparator.comparingLong(ReadCheck::revision))
                .toList();
        ReplayedSite site = new ReplayedSite();
        Invariants invariants = new Invariants();
        List<ObservedChange> changes = new ArrayList<>();
        int nextRead = 0;
        for (CommittedCommand command : log.commands()) {
            while (nextRead < reads.size()
                    && ReadCheck.revision(reads.get(nextRead))
                            < command.position().index()) {
                violations.addAll(ReadCheck.compare(reads.get(nextRead++), site));
            }
            ReplayedSite.Step step = site.apply(command);
            ExpectedAnswer answer = step.answer();
            command.request()
                    .ifPresent(request -> byRequest
                            .computeIfAbsent(request.value(), id -> new TreeMap<>())
                            .put(command.position(), answer));
            byPosition.put(command.position(), answer);
            violations.addAll(invariants.check(step.changes(), site));
            changes.addAll(step.changes());
        }
        for (Operation read : reads.subList(nextRead, reads.size())) {
            violations.addAll(
                    ReadCheck.revision(read) > log.lastIndex()
                            ? List.of(new Violation(WRONG_READ, "revision beyond the log of " + about(read)))
                            : ReadCheck.compare(read, site));
        }
        return changes;
    }

    private List<CommittedCommand> carriedOut() {
        return log.commands().stream()
                .filter(command -> byPosition.get(command.position()) instanceof ExpectedAnswer.Done)
                .toList();
    }

    private void compareAnswers(List<Operation> operations) {
        for (Operation operation : operations) {
            CallOutcome<? extends Message> outcome = operation.outcome();
            boolean fault = outcome instanceof CallOutcome.Unknown<?> unknown
                    && unknown.story().contains("FAULT");
            if (fault) {
                violations.add(new Violation(FAULT, about(operation)));
            }
            if (AgentAnswers.isInventory(operation)) {
                AgentAnswers.compare(operation, byPosition).ifPresent(violations::add);
            } else if (!ReadCheck.isRead(operation)
                    && !Responses.requestId(operation.request()).isEmpty()) {
                compareMutation(operation);
            }
        }
    }

    private void compareMutation(Operation operation) {
        NavigableMap<LogPosition, ExpectedAnswer> found =
                byRequest.getOrDefault(Responses.requestId(operation.request()), new TreeMap<>());
        if (operation.outcome() instanceof CallOutcome.NotDone<?>) {
            if (!found.isEmpty()) {
                violations.add(new Violation(UNWANTED, about(operation) + " stands at " + found.firstKey()));
            }
            return;
        }
        if (operation.outcome() instanceof CallOutcome.Unknown<?>) {
            return;
        }
        if (found.isEmpty()) {
            violations.add(new Violation(LOST, about(operation)));
        } else if (found.entrySet().stream()
                .noneMatch(entry -> agrees(operation, entry.getKey().index(), entry.getValue()))) {
            violations.add(new Violation(WRONG_ANSWER, about(operation) + ", the log says " + texts(found)));
        }
    }

    private boolean agrees(Operation operation, long index, ExpectedAnswer expected) {
        if (operation.outcome() instanceof CallOutcome.Answered<? extends Message> answered
                && expected instanceof ExpectedAnswer.Done done) {
            boolean here = Responses.header(answered.answer())
                    .map(ResponseHeader::getRevision)
                    .filter(revision -> isUpdate(operation) ? revision < index : revision != index)
                    .isEmpty();
            return here && bodyOf(answered.answer()).equals(done.body());
        }
        if (operation.outcome() instanceof CallOutcome.Refused<?> refused
                && expected instanceof ExpectedAnswer.Refused because) {
            return refused.reason().equals(because.reason().name())
                    && (AgentAnswers.isRedemption(operation) || Responses.agree(because.details(), refused.details()));
        }
        return false;
    }

    /** An update that was repeated may be answered by a later read of the remembered answer. */
    private static boolean isUpdate(Operation operation) {
        return operation
                .method()
                .substring(operation.method().lastIndexOf('/') + 1)
                .startsWith("Update");
    }

    private static Message bodyOf(Message answer) {
        return Responses.header(answer).isPresent() ? Responses.body(answer) : Responses.comparable(answer);
    }

    /**
     * A request that was sent after the answer to another one must see at least the state in that answer. A command
     * that was sent later must also have a later position: its first position in the log follows everything that any
     * client had been told before the command was first sent.
     */
    private void checkRealTime(List<Operation> operations) {
        Timeline timeline = new Timeline();
        Map<String, Long> firstAsked = new LinkedHashMap<>();
        for (Operation operation : operations) {
            timeline.observed(operation.span().returnedNanos(), returnedRevision(operation));
            firstAsked.merge(
                    Responses.requestId(operation.request()), operation.span().invokedNanos(), WitnessCheck::earlier);
        }
        timeline.close();
        for (Operation operation : operations) {
            long readFloor = timeline.floor(operation.span().invokedNanos());
            if (ReadCheck.isLinearizableRead(operation) && ReadCheck.revision(operation) < readFloor) {
                violations.add(new Violation(
                        STALE,
                        about(operation) + " shows revision " + ReadCheck.revision(operation) + ", and " + readFloor
                                + " had been returned"));
            }
            String request = Responses.requestId(operation.request());
            NavigableMap<LogPosition, ExpectedAnswer> places = byRequest.getOrDefault(request, new TreeMap<>());
            long floor = timeline.floor(
                    firstAsked.getOrDefault(request, operation.span().invokedNanos()));
            if (!places.isEmpty() && places.firstKey().index() <= floor) {
                violations.add(new Violation(
                        STALE,
                        about(operation) + " stands at " + places.firstKey() + ", and " + floor
                                + " had been returned before it was sent"));
            }
        }
    }

    /** Of two readings of {@link System#nanoTime()}, which may wrap around. */
    private static long earlier(long a, long b) {
        return a - b < 0 ? a : b;
    }

    private long returnedRevision(Operation operation) {
        if (operation.outcome() instanceof CallOutcome.Answered<? extends Message> answered) {
            return Responses.header(answered.answer())
                    .map(ResponseHeader::getRevision)
                    .orElse(0L);
        }
        NavigableMap<LogPosition, ExpectedAnswer> places =
                byRequest.getOrDefault(Responses.requestId(operation.request()), new TreeMap<>());
        boolean observed = operation.outcome() instanceof CallOutcome.Refused<?> && !places.isEmpty();
        return observed ? places.firstKey().index() : 0;
    }

    private static String texts(Map<LogPosition, ExpectedAnswer> answers) {
        StringBuilder text = new StringBuilder();
        answers.forEach((position, answer) -> text.append(position)
                .append(' ')
                .append(answer instanceof ExpectedAnswer.Done done ? Responses.text(done.body()) : answer.toString())
                .append("; "));
        return text.toString();
    }

    /** Describes a request and its answer. */
    static String about(Operation operation) {
        String observed = operation.outcome() instanceof CallOutcome.Answered<? extends Message> answered
                ? Responses.text(answered.answer()) + " by " + answered.broker()
                : operation.outcome().toString();
        return "#" + operation.number() + " " + operation.client() + " " + operation.method() + " "
                + Responses.text(operation.request()) + " told " + observed;
    }
}
