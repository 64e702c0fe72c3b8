package io.usher.core.model.health;

import io.usher.core.model.session.Fence;

/**
 * A user's latest failed logon to a host.
 *
 * @param user the name in the form in which the site compares it
 */
public record FailedLogon(String user, Fence fence, LogonOutcome outcome) {}
