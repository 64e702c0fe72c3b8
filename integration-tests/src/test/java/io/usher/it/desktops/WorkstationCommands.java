package io.usher.it.desktops;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.usher.it.cluster.CommandResult;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the administrator's commands in one JVM on the lab's workstation. The test's own JVM is outside the lab's
 * network, and a JVM for each command would cost 3 s of CPU.
 */
final class WorkstationCommands implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final Process process;
    private final Path log;

    WorkstationCommands(DesktopLab lab, Path log) throws IOException {
        this.log = log;
        List<String> command = new ArrayList<>(lab.intoClientNetwork());
        command.addAll(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                // Standard output carries the results.
                "-Xlog:disable",
                "-Dio.netty.transport.noNative=true",
                "-cp",
                System.getProperty("java.class.path"),
                WorkstationCommands.class.getName(),
                lab.clientHome().toString()));
        process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    }

    /** Runs a command whose arguments are separated by spaces. */
    synchronized CommandResult run(String arguments) {
        try {
            BufferedWriter requests = process.outputWriter(UTF_8);
            requests.write(arguments + "\n");
            requests.flush();
            String result = process.inputReader(UTF_8).readLine();
            if (result == null) {
                throw new IOException("the JVM has exited");
            }
            return JSON.readValue(result, CommandResult.class);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run 'usher " + arguments + "', see " + log, e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Answers each line of standard input with a line of JSON. The argument is the administrator's home folder. */
    public static void main(String[] arguments) throws IOException {
        PrintStream results = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        Map<String, String> environment = Map.of("HOME", arguments[0], "USHER_TIMEOUT", "60s");
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            results.println(JSON.writeValueAsString(CommandResult.of(environment, List.of(line.split(" ", -1)))));
        }
    }
}
