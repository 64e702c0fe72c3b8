package io.usher.core.forecast;

import io.usher.core.model.host.Host;

/**
 * One host before and after the hypothetical events.
 *
 * @param after the host as it would be
 * @param seats that it would have
 * @param takenBefore seats that are taken at present
 * @param takenAfter seats that would be taken; sessions lost with the host keep theirs
 */
public record HostForecast(Host after, int seats, int takenBefore, int takenAfter) {}
