package io.usher.core.command;

/** The commands about sign-ins, which share one method of {@link CommandHandler}. */
public sealed interface SignInCommand permits CreateSignIn, DeleteSignIn, SignOutUser {}
