package io.usher.node.agent.logon;

import io.usher.proto.v1.PrepareLogonResponse;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What xrdp needs besides its package to take files and to play sound. Without it xrdp fails silently, so portals tell
 * the user.
 *
 * @param root of the machine
 */
record XrdpExtras(Path root) {

    /** Below a folder of libraries. Older PulseAudio has its version in the name of the folder. */
    private static final List<String> SOUND_MODULES =
            List.of("modules/module-xrdp-sink.so", "libpipewire-module-xrdp.so", "libpipewire-module-xrdp-pipewire.so");

    /** Looks each time, so that installing a package needs no restart. */
    void describe(PrepareLogonResponse.Builder logon) {
        logon.setLacksFuse(!hasFuse()).setLacksSound(!hasSound());
    }

    private boolean hasFuse() {
        return Files.exists(root.resolve("dev/fuse"))
                && Stream.of("usr/bin/fusermount", "usr/bin/fusermount3", "bin/fusermount", "bin/fusermount3")
                        .anyMatch(program -> Files.isExecutable(root.resolve(program)));
    }

    private boolean hasSound() {
        return Stream.of("usr/lib", "usr/lib64", "usr/local/lib")
                .map(root::resolve)
                .flatMap(libraries -> Stream.concat(Stream.of(libraries), within(libraries, ".*-linux-gnu.*")))
                .flatMap(libraries -> within(libraries, "(pulse|pipewire).*"))
                .flatMap(server -> SOUND_MODULES.stream().map(server::resolve))
                .anyMatch(Files::exists);
    }

    private static Stream<Path> within(Path folder, String pattern) {
        File[] found = folder.toFile().listFiles((parent, name) -> name.matches(pattern));
        return Stream.of(Objects.requireNonNullElse(found, new File[0])).map(File::toPath);
    }
}
