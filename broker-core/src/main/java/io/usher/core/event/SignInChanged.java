package io.usher.core.event;

import io.usher.core.model.security.SignIn;

/** A sign-in was used, or its account was checked. */
public record SignInChanged(SignIn signIn) implements Event.SignInEvent {}
