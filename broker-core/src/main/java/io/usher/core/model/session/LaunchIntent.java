package io.usher.core.model.session;

/** What the user of a ticket asked for. */
public enum LaunchIntent {
    /** Start the resource, or bring it to the front if it runs. */
    OPEN,
    /** Return to the session and bring the resource to the front. */
    RAISE,
    /** Return to the session and leave it as it is. */
    RECONNECT
}
