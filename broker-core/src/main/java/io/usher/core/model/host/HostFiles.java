package io.usher.core.model.host;

import io.usher.core.model.LogPosition;
import java.util.Optional;

/**
 * Whose files a host has. It outlasts the binding, so that the host does not go to the next user with them.
 *
 * @param kept whether the host may have an owner's files. It then takes only a user whom an administrator binds to it
 * @param owner the latest one who has used it, if known
 * @param revision grows with each owner and each release, so that the newer of two records can be told
 * @param unasked whether it is kept only because the site has lost a part of its history, until its agent reports
 * @param remembered whether its agent keeps a {@link HostMemory}
 */
public record HostFiles(
        boolean kept, Optional<BindingOwner> owner, long revision, boolean unasked, boolean remembered) {

    /** Of a host that never had an owner. */
    public static final HostFiles NONE = new HostFiles(false, Optional.empty(), 0, false, false);

    /** The owner of the binding has used the host. */
    public HostFiles of(HostBinding binding) {
        return owner.equals(Optional.of(binding.owner())) ? this : of(binding.owner(), next(binding.changed()));
    }

    /** The owner may have used the host. As a guess, this yields to what an agent knows from a lost history. */
    public HostFiles perhapsOf(HostBinding binding) {
        return owner.equals(Optional.of(binding.owner())) ? this : of(binding.owner(), revision + 1);
    }

    public HostFiles of(BindingOwner newOwner, long newRevision) {
        return new HostFiles(true, Optional.of(newOwner), newRevision, false, remembered);
    }

    /** The host may have had an owner in the history that was lost. */
    public HostFiles doubted() {
        return kept ? this : new HostFiles(true, owner, revision, true, remembered);
    }

    /** The end of a doubt that has brought no owner to light. */
    public HostFiles asked(boolean mayBeUsed) {
        return new HostFiles(mayBeUsed, owner, revision, false, remembered);
    }

    /** The host was reset, or an administrator has cleaned it. */
    public HostFiles released(LogPosition position) {
        return kept ? new HostFiles(false, Optional.empty(), next(position), false, remembered) : this;
    }

    public HostFiles withRemembered(boolean isRemembered) {
        return new HostFiles(kept, owner, revision, unasked, isRemembered);
    }

    /** After a rollback, the revision of an agent may lie in the future. */
    private long next(LogPosition position) {
        return Math.max(position.index(), revision + 1);
    }
}
