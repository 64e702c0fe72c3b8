package io.usher.node.power;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A disk that is reset by replacing it with an empty qcow2 overlay: libvirt 9 has no snapshots of UEFI guests.
 *
 * @param pool the storage pool of both files
 * @param path of the overlay; its name in the pool is enough to create it
 * @param base path of the image that the overlay is backed by
 */
public record LibvirtOverlay(String pool, String path, String base) {
    /** The type, device, target and source of a block device, up to the next one. */
    private static final Pattern DEVICE =
            Pattern.compile("(\\S+) +(\\S+) +\\S+ +(.+?)(?= +\\S+ +(?:disk|cdrom|floppy|lun) |$)");

    private static final Logger LOG = LoggerFactory.getLogger(LibvirtOverlay.class);

    /** Returns all disks of the domain, or fails before anything is changed if one has no base image. */
    static List<LibvirtOverlay> ofDomain(DriverProgram virsh, DriverCall call, String suffix)
            throws DriverException, InterruptedException {
        List<LibvirtOverlay> overlays = new ArrayList<>();
        Matcher device =
                DEVICE.matcher(virsh.run(call, "domblklist", "--domain", call.machine(), "--details", "--inactive"));
        while (device.find()) {
            if (!device.group(2).equals("cdrom")) {
                overlays.add(of(virsh, call, device.group(3), suffix));
            }
        }
        if (overlays.isEmpty()) {
            throw new DriverException("the domain has neither a snapshot nor a disk");
        }
        return overlays;
    }

    private static LibvirtOverlay of(DriverProgram virsh, DriverCall call, String path, String suffix)
            throws DriverException, InterruptedException {
        String base = path + "." + suffix;
        try {
            return new LibvirtOverlay(virsh.run(call, "vol-pool", "--vol", base), path, base);
        } catch (DriverException e) {
            throw new DriverException("the domain has no snapshot, and no base image DISK." + suffix
                    + " was found in a storage pool: " + e.getMessage());
        }
    }

    /** The domain must be off. */
    void recreate(DriverProgram virsh, DriverCall call) throws DriverException, InterruptedException {
        try {
            virsh.run(call, "vol-delete", "--pool", pool, "--vol", path);
        } catch (DriverException e) {
            // An interrupted reset has deleted it already. If it is still there, creating it fails.
            LOG.info("the overlay of machine {} was not deleted: {}", call.machine(), e.getMessage());
        }
        create(virsh, call, "qcow2");
    }

    /** Creates it empty. */
    public void create(DriverProgram virsh, DriverCall call, String baseFormat)
            throws DriverException, InterruptedException {
        String name = path.substring(path.lastIndexOf('/') + 1);
        // With the capacity 0, it gets that of its base.
        virsh.run(
                call,
                "vol-create-as",
                "--pool=" + pool,
                "--name=" + name,
                "--capacity=0",
                "--format=qcow2",
                "--backing-vol=" + base,
                "--backing-vol-format=" + baseFormat);
    }
}
