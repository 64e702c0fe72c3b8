package io.usher.core.model.session;

/** Why another attempt in the same session cannot start an application. */
public enum LaunchFailureCause {
    /** The host lacks it, and a new session would not help. */
    NOT_INSTALLED,
    /** The host is a clone that lacks it, and the current version of the template has it. */
    OUTDATED_HOST
}
