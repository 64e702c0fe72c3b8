package io.usher.core.state;

import io.usher.core.model.LogTime;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Queries on the bindings of hosts to owners. */
public interface OwnedHosts {

    /** Whether hosts of any pool belong to users or devices. */
    boolean isAnyPoolDedicated();

    /** Live view, in order of host. */
    Collection<HostBinding> all();

    /** The binding of a host, present or removed. */
    Optional<HostBinding> find(HostId host);

    /** The host of a pool that belongs to an owner. */
    Optional<HostBinding> of(PoolId pool, BindingOwner owner);

    /** Whether the owner is of the kind to which the pool's hosts are dedicated. */
    boolean isInForce(Pool pool, HostId host);

    /** See {@link Host#doubted}. */
    default Host doubted(Pool pool, Host host) {
        PoolSettings settings = pool.settings();
        // An owner may have come since, and lose the binding later.
        boolean isOpen = !isInForce(pool, host.id()) || !host.files().remembered();
        return host.doubted(settings.dedication().isOn() && isOpen, settings.powerPolicy());
    }

    /** Bindings that were unused for the retention time of their pool, in order of time and host. */
    List<HostBinding> due(LogTime now, int limit);
}
