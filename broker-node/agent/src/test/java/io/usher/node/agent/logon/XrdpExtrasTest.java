package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.PrepareLogonResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XrdpExtrasTest {
    private static final String PULSE_AUDIO = "usr/bin/pulseaudio etc/xdg/autostart/pulseaudio-xrdp.desktop ";
    private static final String PIPE_WIRE = "usr/bin/pipewire-pulse usr/bin/pw-cli usr/bin/wireplumber"
            + " etc/xdg/autostart/pipewire-xrdp.desktop"
            + " usr/lib/x86_64-linux-gnu/pipewire-0.3/libpipewire-module-xrdp.so";

    @TempDir
    private Path root;

    @Test
    void filesNeedTheDeviceAndTheProgram() throws IOException {
        install("usr/bin/fusermount3");
        assertThat(described().getLacksFuse()).isTrue();

        install("dev/fuse");
        assertThat(described().getLacksFuse()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PULSE_AUDIO + "usr/lib/pulse-16.1+dfsg1/modules/module-xrdp-sink.so",
                PULSE_AUDIO + "usr/lib64/pulseaudio/modules/module-xrdp-sink.so",
                PIPE_WIRE
            })
    void soundNeedsAServerWithItsModuleAndLoader(String files) throws IOException {
        installAll(files);
        assertThat(described().getLacksSound()).isFalse();

        for (String file : files.split(" ", -1)) {
            Files.delete(root.resolve(file));
            assertThat(described().getLacksSound()).as("without " + file).isTrue();
            install(file);
        }
    }

    @Test
    void theModuleForPipeWireDoesNotServePulseAudio() throws IOException {
        installAll(PIPE_WIRE + " usr/bin/pulseaudio");

        assertThat(described().getLacksSound()).isTrue();
    }

    private void installAll(String files) throws IOException {
        for (String file : files.split(" ", -1)) {
            install(file);
        }
    }

    private void install(String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        assertThat(Files.createFile(root.resolve(file)).toFile().setExecutable(true))
                .isTrue();
    }

    private PrepareLogonResponse.Builder described() {
        PrepareLogonResponse.Builder logon = PrepareLogonResponse.newBuilder();
        new XrdpExtras(root).describe(logon);
        return logon;
    }
}
