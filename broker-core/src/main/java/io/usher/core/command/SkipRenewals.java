package io.usher.core.command;

/** Lets a rotation go on without those who have not renewed, and so locks them out. */
public record SkipRenewals() implements Command {}
