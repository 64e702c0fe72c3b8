package io.usher.core.decide.common;

import io.usher.core.event.Event;
import io.usher.core.model.host.Host;
import java.util.List;

/** Lets a rule build on the changes that earlier rules of the same command have made to a host. */
public final class ChangedHosts {

    private ChangedHosts() {}

    /** The host after the events. */
    public static Host after(Host host, List<Event> events) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i) instanceof Event.HostChanged changed
                    && changed.host().id().equals(host.id())) {
                return changed.host();
            }
        }
        return host;
    }
}
