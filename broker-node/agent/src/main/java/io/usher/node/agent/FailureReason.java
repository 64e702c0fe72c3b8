package io.usher.node.agent;

import io.usher.core.model.host.ActionOutcome;
import io.usher.node.agent.session.SessionSourceException;

/** Shortens the reason why an order failed to the form that brokers accept: one line of limited length. */
final class FailureReason {

    private FailureReason() {}

    static String of(SessionSourceException failure) {
        StringBuilder line = new StringBuilder();
        String.valueOf(failure.getMessage())
                .codePoints()
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .filter(c -> c < Character.MIN_SURROGATE || c > Character.MAX_SURROGATE)
                .takeWhile(c -> line.length() + Character.charCount(c) <= ActionOutcome.MAX_REASON)
                .forEach(line::appendCodePoint);
        String text = line.toString().strip();
        return text.isEmpty() ? failure.kind().name() : text;
    }
}
