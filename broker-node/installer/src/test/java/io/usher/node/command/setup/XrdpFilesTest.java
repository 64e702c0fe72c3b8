package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How xrdp comes behind the agent, and back. */
class XrdpFilesTest {
    private static final String BEFORE = """
            [Globals]
            ; ports to listen on
            port=3389
            security_layer=negotiate
            max_bpp=32

            [Xorg]
            name=Xorg
            port=-1
            """;
    private static final String BEHIND = BEFORE.replace("port=3389", "port=tcp://127.0.0.1:3390")
            .replace("security_layer=negotiate", "security_layer=tls");

    @TempDir
    private Path folder;

    private SampleMachine machine;

    @BeforeEach
    void installXrdp() throws IOException {
        machine = new SampleMachine(folder);
        machine.unit("xrdp.service");
        machine.program("usermod", "#!/bin/sh\nsed -i \"s/^$2:.*/&$3/\" " + folder + "/etc/group\n");
        machine.file("etc/group", "root:x:0:\nssl-cert:x:108:\n");
        machine.file("etc/xrdp/xrdp.ini", BEFORE);
    }

    @AfterEach
    void end() {
        machine.close();
    }

    @Test
    void movesBehindTheAgentAndSaysSo() throws IOException {
        SetupStep step = files().moveAway();

        assertThat(step.isDone()).isFalse();
        assertThat(step.what())
                .contains("port=tcp://127.0.0.1:3390", "security_layer=tls", "xrdp.ini.before-usher", "ssl-cert");
        step.run();

        assertThat(settings()).hasContent(BEHIND);
        assertThat(folder.resolve("etc/group")).content().contains("ssl-cert:x:108:xrdp\n");
        assertThat(machine.changes()).containsExactly("restart xrdp.service");
        assertThat(files().moveAway().isDone()).isTrue();
    }

    @Test
    void allowsTheHelperChannelUnlessTheAdministratorRestrictsTransfers() throws IOException {
        String open = "[Channels]\ncliprdr=true\n";
        assertThat(List.of(
                        "[Channels]\ncliprdr=false\n", open + "usher=false\n", open + "[Xorg]\nchannel.cliprdr=no\n"))
                .allSatisfy(restricted -> {
                    machine.file("etc/xrdp/xrdp.ini", restricted);
                    assertThat(files().allowHelperChannel()).isEmpty();
                });

        machine.file("etc/xrdp/xrdp.ini", open);
        files().allowHelperChannel().forEach(SetupStep::run);
        assertThat(settings()).content().contains("\nusher=true\n");

        machine.file("etc/xrdp/sesman.ini", "[Security]\nRestrictOutboundClipboard=file\n");
        files().allowHelperChannel().forEach(SetupStep::run);
        assertThat(settings()).hasContent(open);
    }

    @Test
    void isRestartedAgainIfTheCommandWasInterruptedBefore() throws IOException {
        machine.file("etc/xrdp/xrdp.ini", BEHIND);
        machine.file("etc/group", "ssl-cert:x:108:xrdp\n");

        assertThat(files().moveAway().isDone()).isFalse();
    }

    @Test
    void comesBackWithEverythingElseThatWasChangedSince() throws IOException {
        files().moveAway().run();
        Files.writeString(settings(), Files.readString(settings()).replace("max_bpp=32", "max_bpp=24"));

        SetupStep back = files().moveBack();
        assertThat(back.isDone()).isFalse();
        back.run();

        assertThat(settings()).hasContent(BEFORE.replace("max_bpp=32", "max_bpp=24"));
        assertThat(files().moveBack().isDone()).isTrue();
    }

    @Test
    void isMissedBeforeAnythingIsChanged() throws IOException {
        Files.delete(settings());

        assertThatThrownBy(files().moveAway()::check)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("apt install ./usher.deb ./usher-host.deb");
    }

    @Test
    void disablesSessionTypesThatConnectAnywhereAndRestoresThem() throws IOException {
        String text = BEFORE
                + "[vnc-any]\nip=ask\n#delay_ms=1\n\n[console]\nip=127.0.0.1\n[neutrinordp-any]\nip=ask\nport=ask3389";
        machine.file("etc/xrdp/xrdp.ini", text);

        files().disableProxies().forEach(SetupStep::run);
        XrdpSettings closed = XrdpSettings.parse(Files.readString(settings()));
        assertThat(closed.sections()).containsExactly("Globals", "Xorg", "console");
        assertThat(closed.section("console")).isEqualTo(Map.of("ip", "127.0.0.1"));
        assertThat(files().disableProxies()).isEmpty();

        files().restoreProxies().forEach(SetupStep::run);
        assertThat(settings()).content().isEqualTo(text);
    }

    @Test
    void setsTheKeysThatUsherReliesOnAndLeavesThoseThatXrdpNeeds() throws IOException {
        machine.file("etc/passwd", "xrdp:x:105:110::/run/xrdp:/usr/sbin/nologin\n");
        machine.file("etc/xrdp/xrdp.ini", "[Globals]\nfork=no\nruntime_group=remote\nport=3389\n");

        files().correctKeys().forEach(SetupStep::run);
        assertThat(globals())
                .isEqualTo(Map.of(
                        "fork", "true",
                        "use_fastpath", "both",
                        "runtime_user", "xrdp",
                        "runtime_group", "remote",
                        "port", "3389"));
        assertThat(files().correctKeys()).isEmpty();

        files().restoreKeys().forEach(SetupStep::run);
        assertThat(settings()).hasContent("[Globals]\nruntime_user=xrdp\nfork=no\nruntime_group=remote\nport=3389\n");
    }

    @Test
    void staysBehindTheAgentWithoutARestartWhenAnUpgradeHasReplacedItsFile() throws IOException {
        files().moveAway().run();
        machine.file("etc/xrdp/xrdp.ini", BEFORE);
        List<String> changes = machine.changes();

        files().correctKeys().forEach(SetupStep::run);

        assertThat(globals()).containsEntry("port", "tcp://127.0.0.1:3390").containsEntry("security_layer", "tls");
        assertThat(globals()).as("on a machine without that account").doesNotContainKey("runtime_user");
        assertThat(machine.changes()).isEqualTo(changes);
    }

    private Map<String, String> globals() throws IOException {
        return XrdpSettings.parse(Files.readString(settings())).section("Globals");
    }

    private Path settings() {
        return folder.resolve("etc/xrdp/xrdp.ini");
    }

    private XrdpFiles files() {
        return new XrdpFiles(machine.folders(), machine.programs());
    }
}
