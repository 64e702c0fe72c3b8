package io.usher.node.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Finds and kills the processes that hold an output file open. A process that a program has left running is no longer
 * its descendant when the program has ended, but still holds its output. It could fill the disk unnoticed, since the
 * file is deleted by then.
 *
 * @param file target of the standard output or standard error, as {@link Path#toRealPath} gives it
 */
record OutputHolders(Path file) {

    private static final Path PROCESSES = Path.of("/proc");

    /** Whether any process writes to the file. */
    boolean goesOn() {
        return processes().findAny().isPresent();
    }

    /** Ends all of them. */
    void end() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    private Stream<ProcessHandle> processes() {
        return ProcessHandle.allProcesses().filter(this::holdsOutput);
    }

    private boolean holdsOutput(ProcessHandle process) {
        Path open = PROCESSES.resolve(Long.toString(process.pid())).resolve("fd");
        return leadsHere(open.resolve("1")) || leadsHere(open.resolve("2"));
    }

    private boolean leadsHere(Path output) {
        try {
            return Files.readSymbolicLink(output).equals(file);
        } catch (IOException e) {
            // The process has ended, has closed its output, or belongs to another user, in which case it could not be
            // ended either.
            return false;
        }
    }
}
