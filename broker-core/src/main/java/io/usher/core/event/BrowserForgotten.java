package io.usher.core.event;

import io.usher.core.model.LogPosition;

/** A browser is no longer known. */
public record BrowserForgotten(LogPosition known) implements Event.SignInEvent {}
