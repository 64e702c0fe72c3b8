package io.usher.core.command;

import io.usher.core.model.host.HostId;

/** Ends the dedication of a host. Its sessions continue. */
public record DeleteBinding(HostId host) implements Command {}
