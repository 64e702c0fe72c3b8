package io.usher.core.event;

import io.usher.core.model.security.UserName;

/** A user's failed attempts no longer count. Changes no state. */
public record SignInUnlocked(UserName user) implements Event.SignInEvent {}
