package io.usher.core.command;

import io.usher.core.model.LogPosition;

/** Removes a join token: nobody joins with it any more. */
public record RevokeJoinToken(LogPosition id) implements Command {}
