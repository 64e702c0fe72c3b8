package io.usher.node.condition;

/** How urgent a condition is, the most urgent first. */
public enum Severity {
    /** Users are affected. */
    CRITICAL,
    /** A part of the site does not work, or soon will not. */
    WARNING,
    /** A setting should be changed. */
    ADVICE
}
