package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the processes of a host from {@code /proc}. Immutable; every call reads the current ones. */
final class ProcessTable {
    private static final int MAXIMUM_STAT_FIELDS = 22;
    private static final Pattern REAL_UID = Pattern.compile("\nUid:\t(\\d+)");
    private static final Pattern SOCKET = Pattern.compile("socket:\\[(\\d{1,18})]");

    private final Path proc;
    private final OwnerNames owners;

    private interface Reading<T> {
        T read() throws IOException;
    }

    ProcessTable(Path proc) {
        this(proc, OwnerNames.real());
    }

    ProcessTable(Path proc, OwnerNames owners) {
        this.proc = proc;
        this.owners = owners;
    }

    /**
     * Returns all processes in order of their ids, without the fields that {@link #inFull} adds. Omits those that end
     * while they are read.
     */
    List<HostProcess> read() throws IOException {
        List<HostProcess> processes = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path directory : directories) {
                read(directory).ifPresent(processes::add);
            }
        }
        processes.sort(Comparator.comparingLong(HostProcess::pid));
        return processes;
    }

    /** Returns the process with an id if it exists, without the fields that {@link #inFull} adds. */
    Optional<HostProcess> read(long pid) throws IOException {
        return read(proc.resolve(Long.toString(pid)));
    }

    /**
     * Returns a process with its owner and command line if it still exists. Not meant for every process: the owner's
     * name may come from a directory server, and reading the command line of a process that hangs at a dead mount may
     * block forever.
     */
    Optional<HostProcess> inFull(HostProcess process) throws IOException {
        return with(process, owners);
    }

    /** The same as {@link #inFull} without the owner, so that no directory server has to answer. */
    Optional<HostProcess> withArguments(HostProcess process) throws IOException {
        return with(process, unasked -> "");
    }

    private Optional<HostProcess> with(HostProcess process, OwnerNames names) throws IOException {
        Path directory = proc.resolve(Long.toString(process.pid()));
        return ifThere(directory, () -> {
            String user = names.of(directory);
            String line = Files.readString(directory.resolve("cmdline"), StandardCharsets.ISO_8859_1);
            List<String> arguments = line.isEmpty() ? List.of() : Arrays.asList(line.split("\0", -1));
            return new HostProcess(
                    process.pid(), process.parent(), process.name(), process.startTicks(), user, arguments);
        });
    }

    /** Returns the owner's name, which may come from a directory server; empty if the process has ended. */
    Optional<String> owner(HostProcess process) throws IOException {
        Path directory = proc.resolve(Long.toString(process.pid()));
        return ifThere(directory, () -> owners.of(directory));
    }

    /** Returns the real user id; empty if the process has ended, even if its parent has not noticed. */
    Optional<Long> realUid(HostProcess process) throws IOException {
        Path directory = proc.resolve(Long.toString(process.pid()));
        // The kernel escapes a line feed in the name.
        return ifThere(directory, () -> Files.readString(directory.resolve("status"), StandardCharsets.ISO_8859_1))
                .filter(status -> !status.contains("\nState:\tZ"))
                .flatMap(status -> REAL_UID.matcher(status).results().findFirst())
                .map(uid -> Long.valueOf(uid.group(1)));
    }

    /** False for a setuid program that a user has started through a link with a name of their choice. */
    boolean isNamedAfterExecutable(HostProcess process) throws IOException {
        Path directory = proc.resolve(Long.toString(process.pid()));
        try {
            // After an upgrade, the name has a suffix such as " (deleted)".
            return ifThere(directory, () -> Files.readSymbolicLink(directory.resolve("exe")))
                    .filter(file -> String.valueOf(file.getFileName()).contains(process.name()))
                    .isPresent();
        } catch (AccessDeniedException e) {
            return true; // An agent without CAP_SYS_PTRACE has only the owner to go by.
        }
    }

    /** Returns the inode numbers of the sockets that a process has open; none if it has ended. */
    Set<Long> sockets(long pid) throws IOException {
        Set<Long> inodes = new TreeSet<>();
        Path directory = proc.resolve(Long.toString(pid));
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(directory.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                Matcher socket = SOCKET.matcher(target(descriptor));
                if (socket.matches()) {
                    inodes.add(Long.parseLong(socket.group(1)));
                }
            }
            return Set.copyOf(inodes);
        } catch (NoSuchFileException e) {
            return Set.of();
        } catch (DirectoryIteratorException e) {
            if (Files.exists(directory)) {
                throw new IOException("cannot list the files of process " + pid, e);
            }
            return Set.of();
        }
    }

    /** Empty for a file that was closed meanwhile, or whose path is too long for the kernel to print. */
    private static String target(Path descriptor) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (AccessDeniedException e) {
            throw e;
        } catch (FileSystemException e) {
            return "";
        }
    }

    private static Optional<HostProcess> read(Path directory) throws IOException {
        return ifThere(
                directory,
                () -> parse(Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1), "", List.of()));
    }

    private static <T> Optional<T> ifThere(Path directory, Reading<T> reading) throws IOException {
        try {
            return Optional.of(reading.read());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            if (!Files.exists(directory)) {
                return Optional.empty(); // Reading a process that has just ended gives "no such process".
            }
            throw e;
        }
    }

    /** Reads one line of {@code /proc/PID/stat}. The name in it may contain any character, even blanks and brackets. */
    static HostProcess parse(String stat, String user, List<String> arguments) throws IOException {
        int open = stat.indexOf('(');
        int close = stat.lastIndexOf(')');
        if (open < 1 || close < open) {
            throw new IOException("expected 'PID (NAME) ...' as process state, found '" + stat.strip() + "'");
        }
        // Fields are counted from 1 in the manual: 4 is the parent, 22 the start; the third follows the name.
        String[] fields = stat.substring(close + 1).strip().split(" ", MAXIMUM_STAT_FIELDS);
        if (fields.length < MAXIMUM_STAT_FIELDS - 2) {
            throw new IOException("expected at least 22 fields of process state, found '" + stat.strip() + "'");
        }
        try {
            return new HostProcess(
                    Long.parseLong(stat.substring(0, open).strip()),
                    Long.parseLong(fields[1]),
                    stat.substring(open + 1, close),
                    Long.parseLong(fields[19]),
                    user,
                    arguments);
        } catch (NumberFormatException e) {
            throw new IOException("expected numbers in the process state, found '" + stat.strip() + "'", e);
        }
    }
}
