package io.usher.node.api.agent;

import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.session.LaunchFailureCause;
import io.usher.core.state.BrokerView;
import java.util.Optional;

/** Tells why a resource does not start on a host. */
@FunctionalInterface
public interface FailureCauses {
    /** Returns the cause that a failure would have; empty if none is known. Does not block. */
    Optional<LaunchFailureCause> of(BrokerView view, HostId host, ResourceId resource);
}
