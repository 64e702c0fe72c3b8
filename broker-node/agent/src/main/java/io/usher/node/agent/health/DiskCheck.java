package io.usher.node.agent.health;

import io.usher.node.agent.session.MountTable;
import io.usher.node.process.FailureWords;
import io.usher.proto.v1.HealthProblem.Cause;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;

/** Checks that users can write to the file system of a directory. */
final class DiskCheck {

    /** The check costs a few system calls. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private DiskCheck() {}

    static HealthCheck of(Path directory, long minFreeBytes) {
        return new HealthCheck(
                "disk " + directory,
                INTERVAL,
                failed(directory + " does not respond"),
                () -> unlessAutomountFailed(Path.of("/"), directory, probe(directory, minFreeBytes)));
    }

    /** The probe has used the directory, so an automounter that still waits there has failed. */
    static CheckResult unlessAutomountFailed(Path root, Path directory, CheckResult probed) {
        try {
            return new MountTable(root)
                    .of(directory.toString())
                    .filter(MountTable.Mount::isWaiting)
                    .map(mount -> CheckResult.failed(
                            Cause.CAUSE_NOT_MOUNTED, mount.point() + " is not mounted, because its automount fails"))
                    .orElse(probed);
        } catch (IOException e) {
            return failed("cannot read the list of mounts: " + FailureWords.of(e));
        }
    }

    private static CheckResult probe(Path directory, long minFreeBytes) {
        try {
            directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
        } catch (NoSuchFileException e) {
            return CheckResult.passed("does not exist");
        } catch (AccessDeniedException e) {
            // NFS denies root what it allows users.
            return space(directory.toFile(), minFreeBytes);
        } catch (IOException e) {
            return failed("cannot write to " + e.getMessage());
        }
        return space(directory.toFile(), minFreeBytes);
    }

    private static CheckResult space(File directory, long minFreeBytes) {
        if (directory.getTotalSpace() == 0) {
            return CheckResult.passed("has no size, as with an automounter");
        }
        long free = directory.getUsableSpace();
        String space = (free >> 20) + " MiB free";
        return free < minFreeBytes ? failed(directory + " is full (" + space + ")") : CheckResult.passed(space);
    }

    private static CheckResult failed(String detail) {
        return CheckResult.failed(Cause.CAUSE_DISK, detail);
    }
}
