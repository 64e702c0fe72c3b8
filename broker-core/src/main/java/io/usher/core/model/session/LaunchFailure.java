package io.usher.core.model.session;

import io.usher.core.model.LogTime;

/**
 * A failed launch that the brokers have accepted.
 *
 * @param time when it was reported
 */
public record LaunchFailure(FailedLaunch launch, LogTime time) {}
