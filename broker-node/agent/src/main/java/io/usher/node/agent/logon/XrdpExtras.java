package io.usher.node.agent.logon;

import io.usher.proto.v1.PrepareLogonResponse;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What xrdp needs besides its package to take files and to play sound. Without it xrdp fails silently, so portals tell
 * the user.
 *
 * @param root of the machine
 */
public record XrdpExtras(Path root) {

    /** Looks each time, so that installing a package needs no restart. */
    void describe(PrepareLogonResponse.Builder logon) {
        logon.setLacksFuse(!hasFuse()).setLacksSound(!hasSound());
    }

    public boolean hasFuse() {
        return Files.exists(root.resolve("dev/fuse")) && hasAnyProgram("fusermount", "fusermount3");
    }

    /**
     * A module is of no use without its server and the autostart entry that loads it. With both servers installed,
     * either may be the one that applications play through.
     */
    public boolean hasSound() {
        boolean pulseAudio = hasAnyProgram("pulseaudio");
        boolean pipeWire = hasAnyProgram("pipewire-pulse");
        return (pulseAudio || pipeWire) && (!pulseAudio || pulseAudioIsReady()) && (!pipeWire || pipeWireIsReady());
    }

    private boolean pulseAudioIsReady() {
        return hasAnyModule("modules/module-xrdp-sink.so") && hasAutostart("pulseaudio-xrdp.desktop");
    }

    private boolean pipeWireIsReady() {
        return hasAnyModule("libpipewire-module-xrdp.so", "libpipewire-module-xrdp-pipewire.so")
                && hasAutostart("pipewire-xrdp.desktop")
                && hasAnyProgram("pw-cli")
                && hasAnyProgram("wireplumber", "pipewire-media-session");
    }

    private boolean hasAutostart(String entry) {
        return Files.exists(root.resolve("etc/xdg/autostart").resolve(entry));
    }

    private boolean hasAnyProgram(String... names) {
        return Stream.of("usr/bin", "bin", "usr/local/bin")
                .flatMap(folder -> Stream.of(names).map(root.resolve(folder)::resolve))
                .anyMatch(Files::isExecutable);
    }

    /** Older PulseAudio has its version in the name of its folder. */
    private boolean hasAnyModule(String... names) {
        return Stream.of("usr/lib", "usr/lib64", "usr/local/lib")
                .map(root::resolve)
                .flatMap(libraries -> Stream.concat(Stream.of(libraries), within(libraries, ".*-linux-gnu.*")))
                .flatMap(libraries -> within(libraries, "(pulse|pipewire).*"))
                .flatMap(server -> Stream.of(names).map(server::resolve))
                .anyMatch(Files::exists);
    }

    private static Stream<Path> within(Path folder, String pattern) {
        File[] found = folder.toFile().listFiles((parent, name) -> name.matches(pattern));
        return Stream.of(Objects.requireNonNullElse(found, new File[0])).map(File::toPath);
    }
}
