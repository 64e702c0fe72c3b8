package io.usher.node.agent.session;

/**
 * A message to a user.
 *
 * @param title one line; empty for none
 * @param text one line
 */
public record UserMessage(String title, String text) {}
