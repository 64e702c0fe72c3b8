package io.usher.core.model.power;

import io.usher.core.model.LogTime;

/**
 * The time in which a broker may still stop or reset a machine, even one that is no longer the primary.
 *
 * @param shared whether it was given more than once, so that one holder's report does not end it
 */
public record PowerPermit(LogTime expires, boolean shared) {}
