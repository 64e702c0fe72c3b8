package io.usher.node.replication;

/** The result of one attempt to have a command committed. */
public sealed interface AttemptResult {

    /** It was committed and applied. */
    record Done(Committed committed) implements AttemptResult {}

    /** The command was not committed, or its outcome is unknown. */
    record Failed(AttemptFailure failure) implements AttemptResult {}
}
