package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.OsProcess;
import io.usher.it.fixture.Stories;
import io.usher.it.fixture.Workspace;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the README's five commands, and the manual's examples that follow them. Only the ports and the data folder
 * differ, so that a developer's own brokers are not touched. It runs alone because its brokers have the default
 * election timeouts.
 */
@Stories
@Tag("alone")
class ReadmeIT {
    private static final Path SOURCE = Path.of(System.getProperty("usher.source"));
    private static final Pattern DEFAULT_PORT = Pattern.compile(":74(\\d\\d)");

    private final Workspace workspace;
    private final Path clone;
    private final int port = FreePorts.next(30);

    ReadmeIT(Workspace workspace) {
        this.workspace = workspace;
        this.clone = workspace.folder();
    }

    @Test
    void aUserGetsTheSameSessionAfterThePrimaryIsKilled() throws IOException {
        linkToTheBuild();
        workspace.<AutoCloseable>keep(() -> run("scripts/cluster down"));
        String transcript = find("(?s)```console\n\\$ (scripts/cluster .*?)```", read("README.md"));

        List<String> outputs = new ArrayList<>();
        for (String step : transcript.split("\n\\$ ", -1)) {
            List<String> lines = step.lines().toList();
            String output = run(lines.get(0));
            assertThat(output.lines().map(ReadmeIT::shape))
                    .as(output)
                    .containsAll(lines.stream().skip(1).map(ReadmeIT::shape).toList());
            outputs.add(output);
        }

        assertThat(outputs).hasSize(5);
        String session = find("SESSION +(\\S+)", outputs.get(2));
        assertThat(find("SESSION +(\\S+)", outputs.get(4))).isEqualTo(session);
        assertThat(runJavaExample()).contains("sessions/" + session + " at ");
        runTheTour();
    }

    private void runTheTour() throws IOException {
        String tour = find("(?s)```\n(scripts/usher .*?)```", read("broker-node/docs/demo.md"));
        for (String command : tour.replace("\\\n", "").lines().toList()) {
            if (command.endsWith("# refused")) {
                assertThat(run("! " + command)).contains("DENIED");
            } else {
                run(command);
            }
        }
    }

    private String runJavaExample() throws IOException {
        String page = read("broker-node/docs/clients.md");
        Files.writeString(
                clone.resolve("Assign.java"),
                DEFAULT_PORT
                        .matcher(find("(?s)```java\n(.*?)```", page))
                        .replaceAll(found -> ":" + (port + Integer.parseInt(found.group(1)))));
        return run(find("\n(java .* Assign.java)\n", page));
    }

    /** The scripts are copied because they find the root of the clone from their own location. */
    private void linkToTheBuild() throws IOException {
        Files.createDirectory(clone.resolve("scripts"));
        for (String script : List.of("scripts/cluster", "scripts/usher")) {
            Files.copy(SOURCE.resolve(script), clone.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (String folder : List.of("scripts/lib", "broker-node/target/usher", "integration-tests/target/tools")) {
            Files.createDirectories(clone.resolve(folder).resolveSibling(""));
            Files.createSymbolicLink(clone.resolve(folder), SOURCE.resolve(folder));
        }
    }

    private String run(String command) throws IOException {
        String line = command.startsWith("scripts/cluster") ? command + " --port " + port : command;
        Path log = Files.createTempFile(clone, "command", ".log");
        OsProcess shell = OsProcess.start(
                command,
                List.of("env", "--chdir=" + clone, "--unset=USHER_SERVER", "SKIP_BUILD=1", "bash", "-c", line),
                log);
        int status = shell.awaitEnd(Duration.ofMinutes(4));
        String output = Files.readString(log);
        assertThat(status).as("%s: %s", command, output).isZero();
        return output;
    }

    /** Removes what differs between runs: all words with a digit, and the widths of columns. */
    private static String shape(String line) {
        return line.replaceAll("\\S*\\d\\S*", "#").replaceAll(" +", " ").strip();
    }

    private static String read(String file) throws IOException {
        return Files.readString(SOURCE.resolve(file));
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }
}
