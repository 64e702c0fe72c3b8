package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.cluster.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A machine with the package installed: a folder with a systemctl of its own, and an address on loopback. */
record Machine(String name, Path root, String address) {
    private static final int PARTLY_DONE = 9;
    private static final String USHER = System.getProperty("usher.home") + "/bin/usher";
    private static final String JDK = System.getProperty("usher.build.jdk");
    private static final String SERVICE_OPTIONS = "-XX:TieredStopAtLevel=1 -Dusher.warm-up=false -Xmx256m";

    /** The exit code of a command, and its standard output and error together. */
    record Result(int exit, String output) {}

    /** @param agentFlags added to the command line of the agent's service */
    Machine install(String agentFlags) throws IOException {
        Path programs = Files.createDirectories(root.resolve("programs"));
        Path systemctl = Path.of(
                System.getProperty("usher.source"), "broker-node/installer/src/test/resources/systemd/systemctl");
        writeProgram(programs.resolve("systemctl"), Files.readString(systemctl));
        writeProgram(programs.resolve("journalctl"), "#!/bin/sh\ntail -n 20 \"$(dirname \"$0\")/$2.log\"\n");
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.createDirectories(root.resolve("run/usher"));
        Files.writeString(programs.resolve("usher-broker.service"), unit("server", "broker", ""));
        Files.writeString(programs.resolve("usher-gateway.service"), unit("gateway", "gateway", ""));
        Files.writeString(programs.resolve("usher-agent.service"), unit("agent", "agent", agentFlags));
        return this;
    }

    Machine installXrdp() throws IOException {
        Path xrdp = Files.createDirectories(root.resolve("etc/xrdp"));
        Files.writeString(xrdp.resolve("xrdp.ini"), "[Globals]\nport=3389\nsecurity_layer=negotiate\n");
        Files.writeString(root.resolve("programs/xrdp.service"), "exec sleep 600\n");
        return this;
    }

    private static void writeProgram(Path program, String script) throws IOException {
        Files.writeString(program, script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String unit(String command, String service, String flags) {
        return "export JAVA_HOME='" + JDK + "' USHER_STORAGE_MINIMUM_FREE=64MiB"
                // A busy machine must cause no election.
                + " USHER_ELECTION_LEAST_TIMEOUT=1s USHER_ELECTION_MOST_TIMEOUT=2s"
                // No proxy listens there, and traffic within the site must ignore it.
                + " USHER_JAVA_OPTS='" + SERVICE_OPTIONS
                + " -Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort=1 -Dhttp.nonProxyHosts='\n"
                + "exec '" + USHER + "' " + command + " --config '" + root + "/etc/usher/" + service + ".yaml'"
                + flags + "\n";
    }

    /** The log of a service, such as "broker". */
    String log(String service) throws IOException {
        return Files.readString(root.resolve("programs/usher-" + service + ".service.log"));
    }

    /** The last lines that each service logged, without stack traces. */
    String lastLogLines() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String service : List.of("broker", "gateway", "agent")) {
            if (Files.exists(root.resolve("programs/usher-" + service + ".service.log"))) {
                List<String> lines = log(service)
                        .lines()
                        .filter(line -> !line.startsWith("\tat "))
                        .toList();
                lines.subList(Math.max(0, lines.size() - 40), lines.size())
                        .forEach(line -> text.append(name + " " + service + ": " + line + "\n"));
            }
        }
        return text.toString();
    }

    /** Runs a command that creates or joins a site as this machine, and requires that it succeeds. */
    String setUp(String command) throws IOException, InterruptedException {
        return usher(setupArguments(command));
    }

    String setupArguments(String command) {
        return command + " --id " + name + " --address " + address + " --root " + root;
    }

    /** Runs a command that must succeed. One that timed out on a busy machine is repeated, as it asks to be. */
    String usher(String arguments) throws IOException, InterruptedException {
        Result result = attempt(arguments);
        for (int attempt = 1; attempt < 3 && result.exit() == PARTLY_DONE; attempt++) {
            result = attempt(arguments);
        }
        assertThat(result.exit()).as(arguments + "\n" + result.output()).isZero();
        return result.output();
    }

    /** Runs a command once; its arguments are separated by spaces. */
    Result attempt(String arguments) throws IOException, InterruptedException {
        // A command that changes the machine runs its systemctl, which it finds on the PATH of its process.
        if (arguments.contains(" --root ") || arguments.contains(" --config ")) {
            return attempt(arguments, "");
        }
        CommandResult result = CommandResult.of(environment(), List.of(arguments.split(" ")));
        return new Result(result.status(), result.output());
    }

    private Map<String, String> environment() {
        // A busy machine takes longer than people usually wait.
        return Map.of("HOME", root.toString(), "USHER_TIMEOUT", "60s");
    }

    /** The same in a process, with a text on standard input. */
    Result attempt(String arguments, String input) throws IOException, InterruptedException {
        return attempt(List.of(), arguments, input);
    }

    /** The same through another program, such as env. */
    Result attempt(List<String> prefix, String arguments, String input) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.add(USHER);
        command.addAll(List.of(arguments.split(" ")));
        Path output = Files.createTempFile(root, "output", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectInput(Files.writeString(Files.createTempFile(root, "input", ".txt"), input)
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", JDK);
        builder.environment().putAll(environment());
        builder.environment().remove("XDG_CONFIG_HOME");
        builder.environment().put("PATH", root.resolve("programs") + ":" + System.getenv("PATH"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(4, TimeUnit.MINUTES)).as(arguments).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readString(output));
    }

    /** Starts or restarts a service, such as "agent". */
    void start(String service) throws IOException, InterruptedException {
        Process systemctl =
                new ProcessBuilder(root + "/programs/systemctl", "restart", "usher-" + service + ".service").start();
        assertThat(systemctl.waitFor()).isZero();
    }

    /** Kills all its services, as a power cut does. */
    void kill() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("programs"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".pid")).toList()) {
                Optional<ProcessHandle> process =
                        ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
                if (process.isPresent()) {
                    process.get().destroyForcibly();
                    process.get().onExit().join();
                }
                Files.delete(file);
            }
        }
    }
}
