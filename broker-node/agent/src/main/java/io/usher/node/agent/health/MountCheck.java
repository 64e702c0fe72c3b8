package io.usher.node.agent.health;

import io.usher.node.agent.session.MountTable;
import io.usher.node.agent.session.MountTable.Mount;
import io.usher.node.process.FailureWords;
import io.usher.proto.v1.HealthProblem.Cause;
import io.usher.proto.v1.HealthReport;
import io.usher.proto.v1.HomeLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the directories that should be mounted are, since users would otherwise write to the folder beneath. It
 * also finds out where the home folders are.
 *
 * @param root of the machine's files
 * @param directories all but those named tmp count as holding home folders
 */
record MountCheck(Path root, List<Path> directories) {
    static final String NAME = "mounts";

    HealthCheck check() {
        return new HealthCheck(
                NAME,
                DiskCheck.INTERVAL,
                CheckResult.failed(Cause.CAUSE_DISK, "the list of mounts cannot be read in time"),
                this::probe);
    }

    private CheckResult probe() {
        try {
            MountTable mounts = new MountTable(root);
            Map<String, String> expected = ExpectedMounts.read(root);
            CheckResult homes = homes(mounts);
            return directories.stream()
                    .flatMap(directory -> missing(directory.toString(), mounts, expected).stream())
                    .findFirst()
                    .map(detail ->
                            CheckResult.failed(Cause.CAUSE_NOT_MOUNTED, detail).with(homes.findings()))
                    .orElse(homes);
        } catch (IOException e) {
            return CheckResult.failed(Cause.CAUSE_DISK, "cannot tell what should be mounted: " + FailureWords.of(e));
        }
    }

    private static Optional<String> missing(String directory, MountTable mounts, Map<String, String> expected) {
        String resolved = mounts.resolved(directory);
        return expected.entrySet().stream()
                .filter(point ->
                        MountTable.isWithin(directory, point.getKey()) || MountTable.isWithin(resolved, point.getKey()))
                .filter(point -> !mounts.isMounted(point.getKey()))
                .map(point -> point.getKey() + " is not mounted, although " + point.getValue() + " asks for it")
                .findFirst();
    }

    /** The location is not known while an automounter has yet to mount one of them. */
    private CheckResult homes(MountTable mounts) throws IOException {
        List<String> homes = directories.stream()
                .filter(directory -> !directory.endsWith("tmp"))
                .map(Path::toString)
                .toList();
        boolean isKnown = !homes.isEmpty();
        for (String home : homes) {
            Optional<Mount> mount = mounts.of(home);
            if (mount.isEmpty() || !(mount.get().isAutomounter() || isElsewhere(mount.get(), mounts))) {
                return found(HomeLocation.HOME_LOCATION_LOCAL, home + " is on this machine's disk");
            }
            isKnown &= !mount.get().isWaiting();
        }
        return isKnown
                ? found(HomeLocation.HOME_LOCATION_REMOTE, "the home folders are outside this machine")
                : CheckResult.passed("it is not known where the home folders are");
    }

    /** A folder that systemd-nspawn binds into a container outlives the container. A whole disk may be its own. */
    private boolean isElsewhere(Mount mount, MountTable mounts) throws IOException {
        if (mount.isNetwork()) {
            return true;
        }
        return MountTable.lines(root.resolve("run/systemd/container")).contains("systemd-nspawn")
                && !mount.type().equals("tmpfs")
                && !mount.source().equals("/")
                && mounts.of("/")
                        .filter(own -> !own.device().equals(mount.device())
                                || !MountTable.isWithin(mount.source(), own.source()))
                        .isPresent();
    }

    private static CheckResult found(HomeLocation homes, String detail) {
        return CheckResult.passed(detail)
                .with(HealthReport.newBuilder().setHomes(homes).build());
    }
}
