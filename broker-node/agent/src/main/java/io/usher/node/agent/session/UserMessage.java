package io.usher.node.agent.session;

import java.time.Duration;

/**
 * A message to a user.
 *
 * @param title one line; empty for none
 * @param text one line
 * @param lifetime after which its window closes by itself, on hosts that show one
 */
public record UserMessage(String title, String text, Duration lifetime) {
    /** A message that waits for a user who is away. */
    public UserMessage(String title, String text) {
        this(title, text, Duration.ofHours(1));
    }
}
