package io.usher.core.model.session;

import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import java.util.Optional;

/**
 * What the session helper has to do for an admitted ticket.
 *
 * @param displayName name of the resource for people; never empty
 * @param commandLine empty unless an application is to be started
 */
public record LaunchOrder(Kind kind, ResourceId resource, String displayName, String commandLine) {

    /** The kind of an order. */
    public enum Kind {
        /** Start the desktop unless it runs. */
        DESKTOP,
        /** Start the application, or bring it to the front if it runs. */
        APPLICATION,
        /** Bring the resource to the front if it runs. */
        RAISE,
        /** Leave the session as it is. */
        NONE
    }

    /**
     * Creates the order for a launch.
     *
     * @param resource as it is now; empty if it was deleted
     */
    public static LaunchOrder of(TicketLaunch launch, Optional<Resource> resource) {
        Kind kind = resource.map(found -> kindOf(launch, found)).orElse(Kind.NONE);
        String name = resource.map(found -> found.settings().displayName())
                .filter(text -> !text.isEmpty())
                .orElse(launch.resource().value());
        String command =
                kind == Kind.APPLICATION ? resource.orElseThrow().settings().commandLine() : "";
        return new LaunchOrder(kind, launch.resource(), name, command);
    }

    private static Kind kindOf(TicketLaunch launch, Resource resource) {
        return switch (launch.intent()) {
            case OPEN -> resource.kind() == ResourceKind.DESKTOP ? Kind.DESKTOP : Kind.APPLICATION;
            case RAISE -> Kind.RAISE;
            case RECONNECT -> Kind.NONE;
        };
    }
}
