package io.usher.core.command;

/** Begins to replace the site's CAs. */
public record StartRotation() implements Command {}
