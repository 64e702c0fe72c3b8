package io.usher.it.demo;

/**
 * The assignment of one user, and the connection to the host.
 *
 * @param session session of the last assignment, as are the host and the fence
 * @param assigned when the first answer came, on the clock of {@link System#nanoTime()}
 * @param letIn whether a host admitted the user
 * @param late tickets that expired before the host had decided; the user asked for another one
 * @param refused tickets that were refused although they were valid
 */
record LogonResult(
        String user, String session, String host, String fence, long assigned, boolean letIn, int late, int refused) {}
