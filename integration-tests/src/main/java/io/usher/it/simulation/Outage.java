package io.usher.it.simulation;

import io.usher.core.model.health.LogonOutcome;

/**
 * A pool of equal hosts, some of which break just as users begin to log on, and stay broken.
 *
 * @param seconds time over which the users arrive
 */
record Outage(Fault fault, int hosts, int broken, int seconds) {

    static final Machine MACHINE = Machine.ofSize(8);

    /** Half of the hosts have seats for everybody, so no logon fails for lack of one. */
    private static final int USERS_PER_HOST = 30;

    /** What is wrong with a host. */
    enum Fault {
        /** The only one that the agent's checks find. */
        XRDP_STOPPED("xrdp stopped", LogonOutcome.NO_RESPONSE, 1_000),
        PORT_FILTERED("port filtered", LogonOutcome.UNREACHABLE, 5_000),
        DESKTOP_CRASHES("desktop crashes", LogonOutcome.NO_DESKTOP, 5_000);

        final String text;
        final LogonOutcome outcome;
        final long millisToFail;

        Fault(String text, LogonOutcome outcome, long millisToFail) {
            this.text = text;
            this.outcome = outcome;
            this.millisToFail = millisToFail;
        }
    }

    int users() {
        return hosts * USERS_PER_HOST;
    }
}
