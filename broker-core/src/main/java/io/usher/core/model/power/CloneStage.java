package io.usher.core.model.power;

/** Whether a clone has shown that its template works. */
public enum CloneStage {
    /** It has yet to become a healthy host. */
    NEW,
    /** It was a healthy host at least once. */
    PROVEN,
    /** It did not become a healthy host in time. */
    FAILED
}
