package io.usher.node.power;

import java.util.List;

/** Controls libvirt domains through virsh: a library's native code could hang or crash the broker. */
final class LibvirtDriver implements PowerDriver {

    private static final String SHUT_OFF = "shut off";

    private final DriverProgram virsh;
    private final String snapshot;

    /**
     * @param virsh the program with its connection options
     * @param snapshot name of the snapshot that a reset reverts to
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
        if (state(call) == State.OFF) {
            run("start", call);
        }
    }

    @Override
    public void stop(DriverCall call) throws DriverException, InterruptedException {
        if (state(call) == State.ON) {
            run("shutdown", call);
        }
    }

    @Override
    public void reset(DriverCall call) throws DriverException, InterruptedException {
        virsh.run(call, "snapshot-revert", "--domain", domain(call), "--snapshotname", snapshot, "--force");
        // The snapshot of a running domain is restored as running.
        if (state(call) == State.ON) {
            run("destroy", call);
        }
    }

    private String run(String verb, DriverCall call) throws DriverException, InterruptedException {
        return virsh.run(call, verb, "--domain", domain(call));
    }

    /** virsh looks a number up as the id of a running domain first, and that may be any domain. */
    private static String domain(DriverCall call) throws DriverException {
        if (call.machine().chars().allMatch(Character::isDigit)) {
            throw new DriverException("virsh takes a number for a domain's id; name the machine by its UUID");
        }
        return call.machine();
    }
}
