package io.usher.node.power.clone;

import io.usher.core.model.power.Presence;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverProgram;
import io.usher.node.power.DriverSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates and deletes machines. As with a {@link PowerDriver}, each call blocks, may be repeated, and ends when its
 * thread is interrupted. Only {@link #inspect} tells what has happened. Thread-safe.
 */
public interface CloneDriver {
    /** Returns the driver for a kind of hypervisor, if that can clone. */
    static Optional<CloneDriver> of(DriverSettings.Kind kind) {
        if (kind instanceof DriverSettings.Libvirt libvirt) {
            return Optional.of(new LibvirtClones(new DriverProgram(libvirt.command())));
        }
        if (kind instanceof DriverSettings.Proxmox proxmox) {
            return Optional.of(new ProxmoxClones(proxmox));
        }
        return kind instanceof DriverSettings.Script script
                ? Optional.of(new ScriptClones(new DriverProgram(script.command())))
                : Optional.empty();
    }

    /** The id for a new machine. It follows from the UUID, since a counter would repeat itself after a restore. */
    default String machineId(Mark mark) {
        return mark.host() + "-" + mark.uuid().substring(0, 8);
    }

    /** Fails if it cannot tell. */
    Presence inspect(DriverCall call, Mark mark) throws DriverException, InterruptedException;

    /**
     * Creates the machine, or what is missing of it, and leaves it off. The mark comes first, so that every part can be
     * found again.
     *
     * @return whether it is complete; false while the hypervisor is still copying
     */
    boolean create(DriverCall call, CloneOrder order) throws DriverException, InterruptedException;

    /** Switches the machine off and deletes it with its disks, if it has the mark. The mark goes last. */
    void delete(DriverCall call, Mark mark) throws DriverException, InterruptedException;

    /**
     * Returns the marks of machines by their ids.
     *
     * @param known ids that need not be read
     */
    Map<String, String> list(DriverCall call, Set<String> known) throws DriverException, InterruptedException;

    /**
     * Returns what would keep a clone from being created; nothing if all is well.
     *
     * @param call names the template
     */
    List<String> check(DriverCall call, boolean full) throws DriverException, InterruptedException;
}
