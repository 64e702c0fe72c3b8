package io.usher.node.power.clone;

import io.usher.core.model.power.Presence;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverProgram;
import io.usher.node.power.LibvirtDriver;
import io.usher.node.power.LibvirtOverlay;
import io.usher.node.power.clone.LibvirtDomain.Disk;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clones libvirt domains through virsh. A clone is addressed by its UUID, and its volumes are named after that, so no
 * call can reach another domain or disk.
 */
record LibvirtClones(DriverProgram virsh) implements CloneDriver {
    /** As {@link #machineId} makes them. Reading every domain of a large hypervisor would take too long. */
    private static final Pattern NAME_OF_CLONE = Pattern.compile("[a-z0-9-]+-\\d{3,4}-[0-9a-f]{8}");

    private static final Logger LOG = LoggerFactory.getLogger(LibvirtClones.class);

    @Override
    public Presence inspect(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        if (!exists(call, mark)) {
            return Presence.ABSENT;
        }
        LibvirtDomain domain = domain(call, mark.uuid());
        Presence found = mark.judge(domain.mark());
        if (found == Presence.OURS && !domain.name().equals(call.machine())) {
            throw new DriverException("the domain was renamed; give it the name " + call.machine() + " again");
        }
        return found;
    }

    @Override
    public boolean create(DriverCall call, CloneOrder order) throws DriverException, InterruptedException {
        LibvirtDomain template = domain(call, order.template());
        Map<Disk, String> pools = pools(call, order.template(), template);
        if (!exists(call, order.mark())) {
            define(call, template, call.machine(), order, pools.values());
        }
        // A broker of 1.0.0 may have defined it, with other names for the volumes.
        LibvirtDomain clone = domain(call, order.mark().uuid());
        boolean isComplete = true;
        for (Map.Entry<Disk, String> entry : pools.entrySet()) {
            Disk disk = entry.getKey();
            String pool = entry.getValue();
            String volume = clone.volume(disk.device());
            if (volumes(call, pool).contains(volume)) {
                isComplete &= !order.full() || isCopied(call, pool, volume);
            } else if (order.full()) {
                virsh.run(call, "vol-clone", "--pool=" + pool, "--vol=" + disk.path(), "--newname=" + volume);
            } else {
                new LibvirtOverlay(pool, volume, disk.path()).create(virsh, call, disk.format());
            }
        }
        return isComplete;
    }

    private void define(
            DriverCall call, LibvirtDomain template, String name, CloneOrder order, Collection<String> pools)
            throws DriverException, InterruptedException {
        if (template.lacksFirmwarePaths()) {
            try {
                template.takeFirmwareFrom(
                        virsh.exchange(call, "", "domxml-to-native", "qemu-argv", "--domain", order.template()));
            } catch (DriverException e) {
                // libvirt cannot convert every device, and many guests boot without an entry of their own.
                LOG.warn("clones of {} get new UEFI variables: {}", order.template(), e.getMessage());
            }
        }
        virsh.exchange(call, template.toClone(name, order, new TreeSet<>(pools)), "define", "--file", "/dev/stdin");
    }

    /** The daemon goes on copying when virsh is killed at its timeout, and refuses to read the volume meanwhile. */
    private boolean isCopied(DriverCall call, String pool, String volume) throws InterruptedException {
        try {
            virsh.run(call, "vol-download", "--pool=" + pool, "--vol=" + volume, "--length=1", "--file=/dev/null");
            return true;
        } catch (DriverException e) {
            LOG.info("volume {} is not complete yet: {}", volume, e.getMessage());
            return false;
        }
    }

    /** Returns the storage pool of each disk, or fails if the template cannot be cloned. */
    private Map<Disk, String> pools(DriverCall call, String name, LibvirtDomain template)
            throws DriverException, InterruptedException {
        if (!isOff(call, name)) {
            throw new DriverException("template " + name + " is running; run 'usher host seal' in it");
        }
        Map<Disk, String> pools = new LinkedHashMap<>();
        for (Disk disk : template.disks()) {
            if (disk.path().isEmpty()) {
                throw new DriverException("disk " + disk.device() + " of the template is not of the type 'file'");
            }
            try {
                pools.put(disk, virsh.run(call, "vol-pool", "--vol=" + disk.path()));
            } catch (DriverException e) {
                throw new DriverException("disk " + disk.path() + " was not found in a storage pool; try"
                        + " 'virsh pool-refresh': " + e.getMessage());
            }
        }
        if (pools.isEmpty()) {
            throw new DriverException("template " + name + " has no disk");
        }
        return pools;
    }

    @Override
    public void delete(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        LibvirtDomain domain = domain(call, mark.uuid());
        if (mark.judge(domain.mark()) != Presence.OURS) {
            return;
        }
        if (!isOff(call, mark.uuid())) {
            virsh.run(call, "destroy", "--domain", mark.uuid());
        }
        for (String pool : domain.pools()) {
            for (String volume : volumes(call, pool)) {
                if (volume.startsWith(mark.uuid() + "-")) {
                    virsh.run(call, "vol-delete", "--pool=" + pool, "--vol=" + volume);
                }
            }
        }
        virsh.run(call, "undefine", "--domain", mark.uuid(), "--nvram", "--managed-save", "--snapshots-metadata");
    }

    @Override
    public Map<String, String> list(DriverCall call, Set<String> known) throws DriverException, InterruptedException {
        Map<String, String> marks = new TreeMap<>();
        for (String name : lines(call, "list", "--all", "--name")) {
            if (NAME_OF_CLONE.matcher(name).matches() && !known.contains(name)) {
                marks.put(name, domain(call, name).mark());
            }
        }
        return marks;
    }

    /** Only an attempt shows whether the account may write, and whether libvirt accepts a clone. */
    @Override
    public List<String> check(DriverCall call, boolean full) throws DriverException, InterruptedException {
        if (!lines(call, "list", "--all", "--name").contains(call.machine())
                && !lines(call, "list", "--all", "--uuid").contains(call.machine())) {
            return List.of("the hypervisor has no domain " + call.machine());
        }
        LibvirtDomain template = domain(call, call.machine());
        Map<Disk, String> pools = pools(call, call.machine(), template);
        Mark mark = new Mark("", "check", UUID.randomUUID().toString());
        String name = "usher-check-" + mark.uuid();
        define(call, template, name, new CloneOrder(call.machine(), mark, full, "check"), pools.values());
        virsh.run(call, "undefine", "--domain", mark.uuid(), "--nvram");
        for (Map.Entry<Disk, String> entry : pools.entrySet()) {
            String volume = name + ".qcow2";
            Disk disk = entry.getKey();
            new LibvirtOverlay(entry.getValue(), volume, disk.path()).create(virsh, call, disk.format());
            virsh.run(call, "vol-delete", "--pool=" + entry.getValue(), "--vol=" + volume);
        }
        return List.of();
    }

    private boolean exists(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        return lines(call, "list", "--all", "--uuid").contains(mark.uuid());
    }

    private boolean isOff(DriverCall call, String domain) throws DriverException, InterruptedException {
        return virsh.run(call, "domstate", "--domain", domain).equals("shut off");
    }

    /** With its secrets, or a clone would have a console without the template's password. */
    private LibvirtDomain domain(DriverCall call, String name) throws DriverException, InterruptedException {
        return new LibvirtDomain(virsh.exchange(
                call, "", "dumpxml", "--domain", LibvirtDriver.domain(name), "--inactive", "--security-info"));
    }

    private List<String> volumes(DriverCall call, String pool) throws DriverException, InterruptedException {
        return lines(call, "vol-list", "--pool=" + pool).stream()
                .map(line -> line.replaceFirst("\\s.*", ""))
                .toList();
    }

    private List<String> lines(DriverCall call, String... arguments) throws DriverException, InterruptedException {
        return virsh.exchange(call, "", arguments).lines().map(String::strip).toList();
    }
}
