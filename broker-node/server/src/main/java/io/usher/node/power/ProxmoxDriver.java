package io.usher.node.power;

import java.util.Map;
import java.util.Set;

/** Starts, stops and resets the virtual machines of Proxmox VE. */
public record ProxmoxDriver(ProxmoxApi api, String snapshot) implements PowerDriver {
    private static final String STATUS = "/status/current";

    @Override
    public State state(DriverCall call) throws DriverException, InterruptedException {
        return isOff(api.get(call, api.locate(call, call.machine()) + STATUS)) ? State.OFF : State.ON;
    }

    /** During a backup, a start runs the guest in the backup's QEMU process, and is refused until that exists. */
    @Override
    public void start(DriverCall call) throws DriverException, InterruptedException {
        String machine = api.locate(call, call.machine());
        ProxmoxObject status = api.get(call, machine + STATUS);
        if (isStopped(status)) {
            requireNoBackup(status);
        }
        if (isStopped(status) || isBackedUp(status)) {
            api.runTask(call, "POST", machine + "/status/start", Map.of());
        } else {
            wake(call, machine, status);
        }
    }

    /** A shutdown holds the machine's lock until its timeout, so a second one would only queue up behind it. */
    @Override
    public void stop(DriverCall call) throws DriverException, InterruptedException {
        String machine = api.locate(call, call.machine());
        Map<String, String> shutdowns = Map.of("vmid", call.machine(), "source", "active", "typefilter", "qmshutdown");
        if (!api.list(call, machine.replaceFirst("/qemu/.*", "/tasks"), shutdowns)
                .isEmpty()) {
            return;
        }
        ProxmoxObject status = api.get(call, machine + STATUS);
        if (!isOff(status)) {
            requireNoBackup(status);
            wake(call, machine, status);
            String seconds = Long.toString(Math.max(1, call.remaining().toSeconds()));
            api.request(call, "POST", machine + "/status/shutdown", Map.of("timeout", seconds));
        }
    }

    /** A paused machine serves no user, and refuses a shutdown. */
    private void wake(DriverCall call, String machine, ProxmoxObject status)
            throws DriverException, InterruptedException {
        if (Set.of("paused", "suspended").contains(status.text("qmpstatus"))) {
            api.runTask(call, "POST", machine + "/status/resume", Map.of());
        }
    }

    @Override
    public void reset(DriverCall call) throws DriverException, InterruptedException {
        String machine = api.locate(call, call.machine());
        switchOff(call, machine);
        api.runTask(call, "POST", machine + "/snapshot/" + snapshot + "/rollback", Map.of());
        // A snapshot with memory is restored as running.
        switchOff(call, machine);
    }

    /** Returns only when the machine at this path is off. */
    public void switchOff(DriverCall call, String machine) throws DriverException, InterruptedException {
        ProxmoxObject status = api.get(call, machine + STATUS);
        if (status.object("ha").isSet("managed")) {
            throw new DriverException("the machine is managed by HA, which would stop it at any later time");
        }
        requireNoBackup(status);
        if (!isOff(status)) {
            api.runTask(call, "POST", machine + "/status/stop", Map.of("overrule-shutdown", "1"));
            if (!isOff(api.get(call, machine + STATUS))) {
                throw new DriverException("the machine is still on after its stop");
            }
        }
    }

    /** Takes a machine's status or its configuration. */
    public static void requireNoBackup(ProxmoxObject machine) throws DriverException {
        if (isBackedUp(machine)) {
            throw DriverException.busy("a backup has locked the machine; if none is running, run 'qm unlock'");
        }
    }

    private static boolean isBackedUp(ProxmoxObject machine) {
        return machine.text("lock").equals("backup");
    }

    /** A backup keeps a QEMU process for a guest that is off, and the machine then counts as running. */
    private static boolean isOff(ProxmoxObject status) {
        return isStopped(status)
                || (isBackedUp(status) && Set.of("prelaunch", "shutdown").contains(status.text("qmpstatus")));
    }

    private static boolean isStopped(ProxmoxObject status) {
        return status.text("status").equals("stopped");
    }
}
