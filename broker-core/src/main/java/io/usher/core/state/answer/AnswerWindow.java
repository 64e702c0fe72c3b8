package io.usher.core.state.answer;

import io.usher.core.model.RequestId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The answers to recent requests, kept for as long as a retry may come. Bounded by log time and by count; answers that
 * the count drops too early are counted, since their retry would be taken for a new request.
 */
public final class AnswerWindow {

    private final AnswerTable answers = new AnswerTable();
    private final int capacity;
    private final Duration horizon;
    private long droppedEarly;

    public AnswerWindow(int capacity, Duration horizon) {
        this.capacity = capacity;
        this.horizon = horizon;
    }

    public Optional<RememberedAnswer> find(RequestId request) {
        return answers.find(request);
    }

    public void remember(RememberedAnswer answer) {
        while (answers.size() > 0
                && answer.answered().isAfter(answers.oldestAnswered().plus(horizon))) {
            answers.removeFirst();
        }
        if (answers.size() >= capacity) {
            answers.removeFirst();
            droppedEarly++;
        }
        answers.add(answer);
    }

    public void restore(List<RememberedAnswer> remembered, long dropped) {
        answers.addAll(remembered);
        droppedEarly = dropped;
    }

    public List<RememberedAnswer> image() {
        return answers.image();
    }

    public long droppedEarly() {
        return droppedEarly;
    }
}
