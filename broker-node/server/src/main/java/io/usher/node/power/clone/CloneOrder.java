package io.usher.node.power.clone;

/**
 * A machine to create.
 *
 * @param template the driver's id of the template
 * @param full whether its disks are copies, and not overlays that need the template
 * @param seed the host's name and its join token, which the first boot reads; a secret
 */
public record CloneOrder(String template, Mark mark, boolean full, String seed) {
    /** What Proxmox VE leaves for the serial number of a machine. */
    public static final int MAX_SEED = 339;

    /** Without the secret. */
    @Override
    public String toString() {
        return mark.text();
    }
}
