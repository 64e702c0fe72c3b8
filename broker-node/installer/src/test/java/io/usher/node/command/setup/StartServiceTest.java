package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.command.setup.MachineFolders.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a service comes to run, and what an administrator learns when it does not. */
class StartServiceTest {
    private static final String UNIT = "usher-agent.service";

    @TempDir
    private Path folder;

    private SampleMachine machine;

    @BeforeEach
    void configure() throws IOException {
        machine = new SampleMachine(folder);
        machine.unit(UNIT);
        machine.file("etc/usher/agent.yaml", "host: {id: h1}\n");
    }

    @AfterEach
    void end() {
        machine.close();
    }

    @Test
    void waitsUntilTheServiceDoesItsWork() throws IOException {
        Iterator<Optional<String>> answers =
                List.of(Optional.of("not yet"), Optional.<String>empty()).iterator();
        StartService step = step(answers::next);

        assertThat(service().isRunning()).isFalse();
        step.run();

        assertThat(answers).isExhausted();
        assertThat(machine.changes()).containsExactly("enable " + UNIT, "restart --no-block " + UNIT);
        assertThat(step(Optional::empty).isDone()).isTrue();
    }

    @Test
    void startsItAgainAfterItsConfigurationWasChanged() throws IOException {
        step(Optional::empty).run();

        Files.setLastModifiedTime(
                folder.resolve("etc/usher/agent.yaml"),
                FileTime.from(Instant.now().plusSeconds(60)));

        assertThat(step(Optional::empty).isDone()).isFalse();
    }

    @Test
    void saysWhyTheServiceEnded() throws IOException {
        machine.file("programs/" + UNIT, "exit 2\n");
        machine.program("journalctl", "#!/bin/sh\necho 'error: host.pool: is missing'\n");

        assertThatThrownBy(step(() -> Optional.of("not yet"))::run)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("host.pool: is missing")
                .hasMessageContaining("run the command again");
    }

    @Test
    void namesTheProcessWhereNothingManagesServices() throws IOException {
        Files.delete(folder.resolve("run/systemd/system"));

        assertThatThrownBy(step(() -> Optional.of("not yet"))::run)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("'usher agent --config " + folder + "/etc/usher/agent.yaml'");
        assertThat(step(Optional::empty).isDone()).as("somebody started it").isTrue();
    }

    private MachineService service() {
        return new MachineService(Service.AGENT, machine.folders(), machine.programs());
    }

    private StartService step(Supplier<Optional<String>> missing) {
        return new StartService(service(), "the site knows this host", missing);
    }
}
