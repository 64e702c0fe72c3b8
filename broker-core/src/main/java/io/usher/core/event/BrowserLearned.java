package io.usher.core.event;

import io.usher.core.model.security.KnownBrowser;

/** A user has signed in with a browser. */
public record BrowserLearned(KnownBrowser known) implements Event.SignInEvent {}
