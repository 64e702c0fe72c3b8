package io.usher.core.command;

import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;

/**
 * Sets who may log on to a host, without a change of its other settings.
 *
 * @param belowMinimum whether fewer hosts of the pool may stay open than its policy requires
 */
public record ControlHostLogons(HostId host, LogonControl control, boolean belowMinimum) implements Command {}
