package io.usher.node.agent.session;

/**
 * An xrdp session.
 *
 * @param server its X server
 * @param display from the server's command line, which its user can rewrite; so two desktops may claim the same
 */
record Desktop(HostProcess server, int display) {
    boolean isOfVnc() {
        return !server.name().equals("Xorg");
    }

    /** Display numbers are reused; together with the start time of the server they are unique. */
    String key() {
        return "xrdp-" + display + "-" + server.startTicks();
    }
}
