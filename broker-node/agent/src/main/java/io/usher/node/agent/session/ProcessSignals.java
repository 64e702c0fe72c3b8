package io.usher.node.agent.session;

import java.io.IOException;
import java.util.Optional;

/** Sends signals to processes of the host. An interface so that tests signal no real processes. */
interface ProcessSignals {

    /** Asks a process to end (SIGTERM). Returns whether there was such a process that may be signalled. */
    boolean terminate(long pid);

    /** Ends a process (SIGKILL). Returns whether there was such a process that may be signalled. */
    boolean kill(long pid);

    /** Returns the implementation of the operating system. */
    static ProcessSignals real() {
        return new ProcessSignals() {
            @Override
            public boolean terminate(long pid) {
                return ProcessHandle.of(pid).map(ProcessHandle::destroy).orElse(false);
            }

            @Override
            public boolean kill(long pid) {
                return ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly).orElse(false);
            }
        };
    }

    /** Signals a process unless its id belongs to another one by now. */
    default void send(ProcessTable processes, HostProcess process, boolean isGraceful) throws IOException {
        Optional<HostProcess> now = processes.read(process.pid());
        if (now.isPresent() && now.get().startTicks() == process.startTicks()) {
            if (isGraceful) {
                terminate(process.pid());
            } else {
                kill(process.pid());
            }
        }
    }
}
