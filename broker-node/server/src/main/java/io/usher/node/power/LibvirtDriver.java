package io.usher.node.power;

import java.util.List;

/** Controls libvirt domains through virsh: a library's native code could hang or crash the broker. */
public final class LibvirtDriver implements PowerDriver {

    private static final String SHUT_OFF = "shut off";
    private static final String CRASHED = "crashed";

    private final DriverProgram virsh;
    private final String snapshot;

    /**
     * @param virsh the program with its connection options
     * @param snapshot name of the snapshot that a reset reverts to; for a domain without snapshots, the suffix of its
     *     base images
     */
    LibvirtDriver(List<String> virsh, String snapshot) {
        this.virsh = new DriverProgram(virsh);
        this.snapshot = snapshot;
    }

    @Override
    public State state(DriverCall call) throws DriverException, InterruptedException {
        return run("domstate", call).equals(SHUT_OFF) ? State.OFF : State.ON;
    }

    /** virsh fails if a domain is in the requested state already, so each change begins with a look. */
    @Override
    public void start(DriverCall call) throws DriverException, InterruptedException {
        if (!wake(call)) {
            run("start", call);
        }
    }

    @Override
    public void stop(DriverCall call) throws DriverException, InterruptedException {
        if (wake(call)) {
            run("shutdown", call);
        }
    }

    /** A guest that is paused or asleep serves no user, and ignores the power button. Returns whether it runs now. */
    private boolean wake(DriverCall call) throws DriverException, InterruptedException {
        String state = run("domstate", call);
        switch (state) {
            case "paused" -> run("resume", call);
            case "pmsuspended" -> run("dompmwakeup", call);
            case CRASHED -> run("destroy", call);
            default -> {}
        }
        return !state.equals(SHUT_OFF) && !state.equals(CRASHED);
    }

    @Override
    public void reset(DriverCall call) throws DriverException, InterruptedException {
        if (virsh.run(call, "snapshot-list", "--domain", domain(call.machine()), "--name")
                .isEmpty()) {
            List<LibvirtOverlay> overlays = LibvirtOverlay.ofDomain(virsh, call, snapshot);
            discardMemory(call);
            for (LibvirtOverlay overlay : overlays) {
                overlay.recreate(virsh, call);
            }
        } else {
            discardMemory(call);
            virsh.run(
                    call, "snapshot-revert", "--domain", domain(call.machine()), "--snapshotname", snapshot, "--force");
            // The snapshot of a running domain is restored as running.
            destroy(call);
        }
    }

    /** The next start would restore a managed save, and with it the previous user's memory. */
    private void discardMemory(DriverCall call) throws DriverException, InterruptedException {
        destroy(call);
        run("managedsave-remove", call);
    }

    private void destroy(DriverCall call) throws DriverException, InterruptedException {
        if (state(call) == State.ON) {
            run("destroy", call);
        }
    }

    private String run(String verb, DriverCall call) throws DriverException, InterruptedException {
        return virsh.run(call, verb, "--domain", domain(call.machine()));
    }

    /** virsh looks a number up as the id of a running domain first, and that may be any domain. */
    public static String domain(String name) throws DriverException {
        if (name.chars().allMatch(Character::isDigit)) {
            throw new DriverException("virsh takes a number for a domain's id; name the machine by its UUID");
        }
        return name;
    }
}
