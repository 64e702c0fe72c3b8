package io.usher.node.replication;

/**
 * The answer of another voter to the question, ahead of an election, whether it would vote for this broker.
 *
 * @param granted it hears no primary either, and its log is no longer than that of this broker
 * @param lastEntry the last entry of its log
 */
public record PreVote(boolean granted, LogEnd lastEntry) {}
