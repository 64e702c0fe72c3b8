package io.usher.core.model.host;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import java.util.Optional;

/**
 * How a host runs sessions, as its agent reports it.
 *
 * @param oneSessionPerUser whether it returns a user to their existing session instead of starting a second one
 * @param sessionHelper whether its sessions run the session helper, which opens resources and reports them
 * @param sessionHelperProblem why it has no session helper, at most {@value #MAX_PROBLEM} characters
 * @param agentVersion at most {@value #MAX_VERSION} characters
 * @param acceptsFileTickets whether the agent accepts tickets that are marked for an .rdp file
 * @param desktopsOnly whether it can run no published application, like a host with GNOME
 */
public record HostCapabilities(
        boolean oneSessionPerUser,
        boolean sessionHelper,
        Optional<String> sessionHelperProblem,
        Optional<String> agentVersion,
        boolean acceptsFileTickets,
        @AddedLater(level = 7) boolean desktopsOnly) {

    /** Maximum length of the problem in characters. */
    public static final int MAX_PROBLEM = 256;

    /** Maximum length of the version in characters. */
    public static final int MAX_VERSION = 64;

    /** A host whose agent reports none of these. */
    public static final HostCapabilities NONE = new HostCapabilities(false, false, Optional.empty());

    public HostCapabilities {
        sessionHelperProblem.ifPresent(text -> Identifier.requireText("session helper problem", text, MAX_PROBLEM));
        agentVersion.ifPresent(text -> Identifier.requireText("agent version", text, MAX_VERSION));
    }

    /** A host whose agent does not report its version. */
    public HostCapabilities(boolean oneSessionPerUser, boolean sessionHelper, Optional<String> sessionHelperProblem) {
        this(oneSessionPerUser, sessionHelper, sessionHelperProblem, Optional.empty(), false, false);
    }
}
