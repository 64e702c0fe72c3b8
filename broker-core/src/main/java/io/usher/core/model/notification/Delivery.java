package io.usher.core.model.notification;

import io.usher.core.model.Identifier;

/**
 * The delivery of a notification.
 *
 * @param attempts how often it was tried
 * @param problem why the latest attempt failed, at most 200 characters; empty when none did
 */
public record Delivery(DeliveryState state, int attempts, String problem) {

    /** Longest problem in characters. */
    public static final int MAX_PROBLEM = 200;

    /** Not tried yet. */
    public static final Delivery NOT_TRIED = new Delivery(DeliveryState.PENDING, 0, "");

    public Delivery {
        requireProblem(problem);
    }

    /** Throws {@link IllegalArgumentException} when the text is too long or has invalid characters. */
    public static void requireProblem(String problem) {
        Identifier.requireText("delivery error", problem, MAX_PROBLEM);
    }

    /** The delivery after one more attempt. */
    public Delivery tried(DeliveryState newState, String newProblem) {
        return new Delivery(newState, attempts + 1, newProblem);
    }
}
