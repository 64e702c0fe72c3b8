package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.PrepareLogonResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @Test
    void whatXrdpsFilesTurnOffIsMissing() throws IOException {
        installAll(PIPE_WIRE + " usr/bin/fusermount3 dev/fuse");
        write("etc/xrdp/xrdp.ini", "[Xorg]\nchannel.rdpsnd=false\n");
        write("etc/xrdp/sesman.ini", "[Chansrv]\nEnableFuseMount=no\n");

        assertThat(described().getLacksSound()).isTrue();
        assertThat(described().getLacksFuse()).isTrue();
    }

    @Test
    void onlyAModuleThatChecksTilesNeedsWholeOnes() throws IOException {
        String module = "usr/lib/x86_64-linux-gnu/xrdp/libxup.so";
        write(module, "\177ELF\0server_paint_rect_shmfd\0");
        assertThat(described().getNeedsWholeTiles()).isFalse();

        write(module, "\177ELF\0server_paint_rect_shmfd: bad geometry\0");
        assertThat(described().getNeedsWholeTiles()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "staff,   true,  true",
        "otto,    false, false",
        "missing, false, true",
        "missing, true,  false",
        "'',      false, true"
    })
    void admitsWhomXrdpsGroupCheckAdmits(String group, boolean isAlwaysChecked, boolean isAdmitted) throws IOException {
        write(
                "etc/xrdp/sesman.ini",
                "[Security]\nTerminalServerUsers=%s\nAlwaysGroupCheck=%s\n".formatted(group, isAlwaysChecked));
        FakeAccounts accounts = new FakeAccounts("vera", "otto");

        assertThat(new XrdpExtras(root).admits(accounts.named("vera").orElseThrow(), accounts))
                .isEqualTo(isAdmitted);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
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

    private PrepareLogonResponse.Builder described() throws IOException {
        PrepareLogonResponse.Builder logon = PrepareLogonResponse.newBuilder();
        new XrdpExtras(root).describe(logon);
        return logon;
    }
}
