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
                "usr/lib/pulse-16.1+dfsg1/modules/module-xrdp-sink.so",
                "usr/lib64/pulseaudio/modules/module-xrdp-sink.so",
                "usr/lib/x86_64-linux-gnu/pipewire-0.3/libpipewire-module-xrdp.so"
            })
    void soundNeedsAModuleOfXrdp(String module) throws IOException {
        install(module.replace("xrdp", "other"));
        assertThat(described().getLacksSound()).isTrue();

        install(module);
        assertThat(described().getLacksSound()).isFalse();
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
