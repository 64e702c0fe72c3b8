package io.usher.node.agent.launch;

import io.usher.proto.v1.ConnectRequest.FailedLaunch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a session helper last reported. It comes from a process of the user, so it must never grant anything.
 *
 * @param display number of the session's display
 * @param handled id of the latest launch that the helper has taken
 * @param starting resources/{resource} that have no window yet
 * @param running resources/{resource} that run
 * @param failure the latest application that could not be started
 * @param lockAge the time from the latest lock of the screen to this report
 * @param hasCrashed whether the session is ending because its desktop or X server has crashed
 */
record HelperState(
        int display,
        Optional<String> handled,
        List<String> starting,
        List<String> running,
        Optional<FailedLaunch> failure,
        Optional<Duration> lockAge,
        boolean hasCrashed) {}
