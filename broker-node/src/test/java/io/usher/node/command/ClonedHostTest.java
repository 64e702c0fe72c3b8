package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import io.usher.node.enrollment.KeyOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine that has the disk of a host. */
class ClonedHostTest {

    private static final String TOKEN = "usher_AQIGYnJlbWVuAQ9tMS5leGFtcGxlOjc0MDAgAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
            + "AAAAAAAAAAAAAAAOam9pblRva2Vucy83LTAQAAAAAAAAAAAAAAAAAAAAAEXjc-4";
    private static final String MACHINE_ID = "etc/machine-id";
    private static final String UUID = "sys/class/dmi/id/product_uuid";
    private static final String XRDP = "[Globals]\nport=3389\n";

    @TempDir
    private Path root;

    private KeyOwner owner;

    @BeforeEach
    void joinTheOriginal() throws IOException {
        Files.createDirectories(root.resolve("run/systemd/system"));
        write(MACHINE_ID, "original");
        write(UUID, "original");
        write("etc/xrdp/xrdp.ini", XRDP);
        write("etc/usher/agent.yaml", "host: {id: h1, pool: office, endpoint: '127.0.0.1:3389'}\n");
        owner = new KeyOwner(root, Files.createDirectories(root.resolve("var/lib/usher-agent")));
        owner.claim();
    }

    @ParameterizedTest
    @ValueSource(strings = {MACHINE_ID, UUID})
    void isRefusedBeforeAnythingIsChanged(String id) throws IOException {
        write(id, "clone");
        owner.claim();

        Run run = usher("host join " + TOKEN + " --pool office --id h2 --address 127.0.0.2 --dry-run");

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.err()).contains("this machine is a clone", "'usher host leave'", "'rm " + root);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void leavesWithoutRemovingTheOriginal() throws IOException {
        assertThat(usher("host leave --dry-run").out()).contains("remove host h1");

        write(UUID, "clone");

        assertThat(usher("host leave --dry-run").out())
                .contains("usher-agent.old")
                .doesNotContain("remove host");
    }

    @Test
    void anIdThatCannotBeReadProvesNothing() throws IOException {
        Files.delete(root.resolve(UUID));

        assertThat(owner.isAnotherMachine()).isFalse();
    }

    @Test
    void aContainerMayMoveToAnotherNode() throws IOException {
        Files.delete(root.resolve("run/systemd/system"));
        write(UUID, "another node");

        assertThat(owner.isAnotherMachine()).isFalse();
    }

    private Run usher(String command) {
        return Run.of((command + " --root " + root).split(" "));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }
}
