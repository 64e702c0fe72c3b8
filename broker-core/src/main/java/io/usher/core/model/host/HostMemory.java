package io.usher.core.model.host;

import io.usher.core.model.LogPosition;
import io.usher.core.model.Range;
import io.usher.core.model.power.MachineUse;
import java.util.Optional;

/**
 * What an agent keeps on its machine's disk, and reports when it registers. After a restore or a rollback of the
 * brokers, it knows more than they do.
 *
 * @param revision the latest that it has seen of the site
 * @param usedIn the latest incarnation in which the host had a session; {@link LogPosition#NONE} if it never had one
 * @param owner see {@link HostFiles#owner()}
 * @param ownerRevision see {@link HostFiles#revision()}
 */
public record HostMemory(long revision, LogPosition usedIn, Optional<BindingOwner> owner, long ownerRevision) {

    /** Of a new machine. */
    public static final HostMemory NONE = new HostMemory(0, LogPosition.NONE, Optional.empty(), 0);

    /** Leaves room to count on. */
    private static final long MAX_REVISION = Long.MAX_VALUE / 2;

    public HostMemory {
        Range.require("revision", revision, 0, MAX_REVISION);
        Range.require("revision of the owner", ownerRevision, 0, MAX_REVISION);
    }

    /** Whether it names an owner that the site has forgotten. */
    public boolean hasNewerOwner(Host host) {
        return owner.isPresent() && ownerRevision > host.files().revision();
    }

    /** Whether the machine had a session since it was created or reset. A reset brings back the snapshot's memory. */
    public boolean showsUse(Host host) {
        if (usedIn.equals(LogPosition.NONE) || host.cloned().isPresent()) {
            return !usedIn.equals(LogPosition.NONE);
        }
        int order = usedIn.compareTo(host.incarnation().registered());
        return order > 0 || (order == 0 && host.use() != MachineUse.RESET);
    }

    /** Whether the site has to learn from it, given the revision that the site has reached. */
    public boolean isNews(Host host, long reached) {
        return revision > reached || hasNewerOwner(host) || (showsUse(host) && host.use() != MachineUse.USED);
    }
}
