package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostMemory;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.UserName;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The files on a {@link Guest} as they really are, and what its agent has recorded there. */
final class GuestDisk {

    static final String USED_BEFORE = "given to a user with the files of another";

    private final SortedSet<String> boundByHand = new TreeSet<>();
    private Optional<UserName> filesOf;
    private Optional<UserName> owner = Optional.empty();
    private HostMemory memory = HostMemory.NONE;

    GuestDisk(Optional<UserName> filesOf) {
        this.filesOf = filesOf;
    }

    /** Fails the test if the user finds files that no administrator has given them. */
    void arrive(HostId host, UserName user, PoolSettings pool) {
        Optional<UserName> former = pool.powerPolicy().resetAfterLogOff() ? filesOf : owner;
        if (!boundByHand.contains(user.value())) {
            assertThat(former.orElse(user)).as("%s is %s", host, USED_BEFORE).isEqualTo(user);
        }
        filesOf = Optional.of(user);
        if (pool.dedication().isOn() && !pool.powerPolicy().resetAfterLogOff()) {
            owner = filesOf;
        }
    }

    void bindByHand(String user) {
        boundByHand.add(user);
    }

    boolean wasBoundByHand() {
        return !boundByHand.isEmpty();
    }

    void removeFiles() {
        filesOf = Optional.empty();
        owner = Optional.empty();
    }

    /** The agent hears from the brokers. */
    void record(Host host, long revision, boolean hasSession) {
        LogPosition usedIn = hasSession ? host.incarnation().registered() : memory.usedIn();
        memory = new HostMemory(
                revision, usedIn, host.files().owner(), host.files().revision());
    }

    void forget() {
        memory = HostMemory.NONE;
    }

    HostMemory memory() {
        return memory;
    }

    Optional<UserName> filesOf() {
        return filesOf;
    }

    /** The latest user who had it as a dedicated host. */
    Optional<UserName> owner() {
        return owner;
    }
}
