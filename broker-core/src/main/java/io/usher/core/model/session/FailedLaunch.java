package io.usher.core.model.session;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.resource.ResourceId;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A resource that could not be started, as the session helper reports it.
 *
 * @param fence identity of the ticket
 * @param exitCode empty if the command was not run or has not exited
 * @param error the last line on standard error, or another cause; at most {@value #MAX_ERROR} characters
 * @param cause what the agent's broker knew from the applications of the template's versions
 */
public record FailedLaunch(
        Fence fence,
        ResourceId resource,
        OptionalInt exitCode,
        String error,
        @AddedLater(level = 7) Optional<LaunchFailureCause> cause) {

    /** Maximum length of the error in characters. */
    public static final int MAX_ERROR = 256;

    public FailedLaunch {
        Identifier.requireText("error of a launch", error, MAX_ERROR);
    }

    /** A failure without a known cause. */
    public FailedLaunch(Fence fence, ResourceId resource, OptionalInt exitCode, String error) {
        this(fence, resource, exitCode, error, Optional.empty());
    }

    public FailedLaunch with(Optional<LaunchFailureCause> known) {
        return new FailedLaunch(fence, resource, exitCode, error, known);
    }
}
