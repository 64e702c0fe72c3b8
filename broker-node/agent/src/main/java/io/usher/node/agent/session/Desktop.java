package io.usher.node.agent.session;

import java.util.Optional;

/**
 * An xrdp session.
 *
 * @param server its X server
 * @param display from the server's command line, which its user can rewrite; so two desktops may claim the same
 */
record Desktop(HostProcess server, int display) {
    /** Returns the desktop of an X server whose arguments were read; empty if they name no display. */
    static Optional<Desktop> of(HostProcess server) {
        return server.arguments().stream()
                .filter(argument -> argument.matches(":\\d{1,6}"))
                .map(argument -> new Desktop(server, Integer.parseInt(argument.substring(1))))
                .findFirst();
    }

    boolean isOfVnc() {
        return !server.name().equals("Xorg");
    }

    /** Display numbers are reused; together with the start time of the server they are unique. */
    String key() {
        return "xrdp-" + display + "-" + server.startTicks();
    }
}
