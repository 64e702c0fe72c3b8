package io.usher.node.command.leave;

import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.command.system.SystemPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Removes the drop-ins of systemd with which the agent has limited users. They outlast the agent. */
record LiftedLimits(Path root, SystemPrograms programs) implements SetupStep {
    private static final String NAME = "11-usher.conf";

    @Override
    public String what() {
        return "lift the limits on users' memory, CPU and tasks";
    }

    @Override
    public boolean isDone() {
        return find().isEmpty();
    }

    @Override
    public void run() {
        for (Path file : find()) {
            try {
                Files.delete(file);
            } catch (IOException e) {
                throw WrittenConfiguration.failed(file, e);
            }
        }
        programs.run("systemctl", "daemon-reload");
    }

    private List<Path> find() {
        Path units = root.resolve("run/systemd/system");
        if (!Files.isDirectory(units)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(units)) {
            return Stream.concat(folders, Stream.of(units.resolveSibling("user.conf.d")))
                    .map(folder -> folder.resolve(NAME))
                    .filter(Files::exists)
                    .toList();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(units, e);
        }
    }
}
