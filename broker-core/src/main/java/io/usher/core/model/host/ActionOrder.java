package io.usher.core.model.host;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import java.time.Duration;

/**
 * The content of an action, and its timeout.
 *
 * @param title of a message, at most 128 characters; empty for none, and for other actions
 * @param text of a message, 1 to 1000 characters; empty for other actions
 * @param timeout after which the action counts as not done without a report, 5 s to 1 h
 */
public record ActionOrder(ActionKind kind, String title, String text, Duration timeout) {

    /** Longest title in characters. */
    public static final int MAX_TITLE = 128;
    /** Longest text in characters. */
    public static final int MAX_TEXT = 1_000;
    /** The default timeout of an action. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);
    /** The timeout of a restart, which includes the installation of updates. */
    public static final Duration REBOOT_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    public ActionOrder {
        requireMessage(kind, title, text);
        Range.require("timeout of an action", timeout, MIN_TIMEOUT, MAX_TIMEOUT);
    }

    /** An order without a message, with the default timeout. */
    public static ActionOrder of(ActionKind kind) {
        return new ActionOrder(kind, "", "", DEFAULT_TIMEOUT);
    }

    /** Throws {@link IllegalArgumentException} unless a message has a text, and every other action has none. */
    public static void requireMessage(ActionKind kind, String title, String text) {
        Identifier.requireText("title of a message", title, MAX_TITLE);
        Identifier.requireText("text of a message", text, MAX_TEXT);
        boolean isMessage = kind == ActionKind.MESSAGE;
        if (isMessage == text.isEmpty() || (!isMessage && !title.isEmpty())) {
            throw new IllegalArgumentException("text is required for a message and not allowed for other actions,"
                    + " found '" + text
                    + "' titled '" + title + "' for " + kind);
        }
    }
}
