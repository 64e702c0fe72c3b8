package io.usher.core.command;

import io.usher.core.model.security.UserName;

/** Ends all sign-ins of a user, and forgets the user's groups and browsers. */
public record SignOutUser(UserName user) implements Command {}
