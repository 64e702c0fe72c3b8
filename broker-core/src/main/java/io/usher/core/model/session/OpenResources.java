package io.usher.core.model.session;

import io.usher.core.model.Range;
import io.usher.core.model.resource.ResourceId;
import java.util.ArrayList;
import java.util.List;

/**
 * The resources that are open in a session.
 *
 * @param running those that have a window, and desktops; at most {@value #MAX_RESOURCES}
 * @param starting those whose ticket was admitted and that have no window yet; at most {@value #MAX_RESOURCES}
 */
public record OpenResources(List<ResourceId> running, List<ResourceId> starting) {

    /** Maximum length of each list; more than can be assigned to one session. */
    public static final int MAX_RESOURCES = 128;

    /** Nothing is open. */
    public static final OpenResources NONE = new OpenResources(List.of(), List.of());

    public OpenResources {
        running = List.copyOf(running);
        starting = List.copyOf(starting);
        Range.require("number of running resources", running.size(), 0, MAX_RESOURCES);
        Range.require("number of starting resources", starting.size(), 0, MAX_RESOURCES);
    }

    /** Whether the resource is running or starting. */
    public boolean contains(ResourceId resource) {
        return running.contains(resource) || starting.contains(resource);
    }

    OpenResources plus(ResourceId resource, boolean runs) {
        if (contains(resource)) {
            return this;
        }
        List<ResourceId> longer = new ArrayList<>(runs ? running : starting);
        longer.add(resource);
        return runs ? new OpenResources(longer, starting) : new OpenResources(running, longer);
    }
}
