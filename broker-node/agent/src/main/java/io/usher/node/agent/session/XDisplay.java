package io.usher.node.agent.session;

import java.time.Duration;
import java.util.Optional;

/**
 * The X server of an xrdp session.
 *
 * @param number its display number
 * @param started time since boot at which it started
 * @param alternateShell the program that the client had xrdp start in place of the window manager, if any
 */
public record XDisplay(int number, Duration started, Optional<String> alternateShell) {}
