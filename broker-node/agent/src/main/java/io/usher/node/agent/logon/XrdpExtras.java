package io.usher.node.agent.logon;

import io.usher.node.agent.session.XrdpConfiguration;
import io.usher.proto.v1.PrepareLogonResponse;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What this host's xrdp can do and whom it admits. It fails without a word, so portals ask first and tell the user.
 *
 * @param root of the machine
 */
public record XrdpExtras(Path root) implements RdpServerTraits {

    /** Distributions add security fixes to old versions, so only the module itself shows whether it has this check. */
    private static final String TILE_CHECK = "server_paint_rect_shmfd: bad geometry";

    /** Looks each time, so that installing a package needs no restart. */
    @Override
    public void describe(PrepareLogonResponse.Builder logon) throws IOException {
        XrdpConfiguration settings = XrdpConfiguration.read(root);
        XrdpGraphics graphics = XrdpGraphics.of(root, settings);
        logon.setLacksFuse(!hasFuse() || !settings.allowsFuse())
                .setLacksSound(!hasSound() || !settings.allowsChannel("rdpsnd"))
                .setNeedsWholeTiles(needsWholeTiles())
                .setHasGraphicsPipeline(graphics.hasPipeline())
                .setHasH264(graphics.codec() == XrdpGraphics.Codec.H264);
    }

    /** Whether xrdp's group check lets an account pass. To a client, its refusal looks like a wrong password. */
    @Override
    public boolean admits(Accounts.Account account, Accounts accounts) throws IOException {
        XrdpConfiguration settings = XrdpConfiguration.read(root);
        Optional<String> named = settings.userGroup();
        Optional<String> group = named.isEmpty() ? named : accounts.group(named.get());
        return group.isEmpty()
                ? !settings.requiresUserGroup()
                : accounts.groups(account).contains(group.get());
    }

    private boolean needsWholeTiles() throws IOException {
        for (Path module : modules("xrdp", "libxup.so")) {
            if (Files.readString(module, StandardCharsets.ISO_8859_1).contains(TILE_CHECK)) {
                return true;
            }
        }
        return false;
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
        return !modules("(pulse|pipewire).*", names).isEmpty();
    }

    private List<Path> modules(String folderPattern, String... names) {
        return Stream.of("usr/lib", "usr/lib64", "usr/local/lib")
                .map(root::resolve)
                .flatMap(libraries -> Stream.concat(Stream.of(libraries), within(libraries, ".*-linux-gnu.*")))
                .flatMap(libraries -> within(libraries, folderPattern))
                .flatMap(server -> Stream.of(names).map(server::resolve))
                .filter(Files::exists)
                .toList();
    }

    private static Stream<Path> within(Path folder, String pattern) {
        File[] found = folder.toFile().listFiles((parent, name) -> name.matches(pattern));
        return Stream.of(Objects.requireNonNullElse(found, new File[0])).map(File::toPath);
    }
}
