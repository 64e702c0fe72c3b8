package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.command.setup.DesktopKind.Name;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DesktopKindTest {
    private static final String GNOME = "usr/lib/systemd/system/usher-rdp.service";
    private static final String XRDP = "etc/xrdp/xrdp.ini";

    @AutoClose
    private SampleMachine machine;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        machine = new SampleMachine(folder);
    }

    @Test
    void theOnlyInstalledKindIsTaken() throws IOException {
        assertThat(kind(Optional.empty())).isInstanceOf(XrdpSetup.class);

        machine.file(GNOME, "");
        assertThat(kind(Optional.empty())).isInstanceOf(GnomeSetup.class);
    }

    @Test
    void aMachineWithBothNeedsTheOptionUntilItIsAHost() throws IOException {
        machine.file(GNOME, "");
        machine.file(XRDP, "");
        assertThatThrownBy(() -> kind(Optional.empty())).hasMessageContaining("cannot tell which desktops");
        assertThat(kind(Optional.of(Name.GNOME))).isInstanceOf(GnomeSetup.class);

        machine.file("etc/usher/agent.yaml", """
                host: {id: h1, pool: office, endpoint: 'h1.example:3389'}
                brokers: ['127.0.0.1:7400']
                """);
        assertThat(kind(Optional.empty())).isInstanceOf(XrdpSetup.class);
    }

    @Test
    void gnomeWithoutItsPackageIsRefusedBeforeAnyStep() {
        assertThatThrownBy(() -> kind(Optional.of(Name.GNOME)).join()).hasMessageContaining("cannot run GNOME");
    }

    private DesktopKind kind(Optional<Name> wanted) {
        return DesktopKind.of(wanted, machine.folders(), machine.programs());
    }
}
