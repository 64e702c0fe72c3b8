package io.usher.node.cli;

import com.google.common.collect.Maps;
import io.usher.node.wire.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs the brokers of a site and common commands against them, changes the primary, and hides their output. Run by
 * {@code lib/archive-classes} while the JVM records which classes brokers and commands need: a secondary first needs
 * most classes of a primary when all clients wait for it.
 */
final class ArchiveRun {
    private static final List<String> IS_IT_THERE = List.of("pool", "list");
    private static final List<String> BROKERS = List.of("b1", "b2", "b3");
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private static final List<List<String>> COMMANDS = List.of(
            List.of("--version"),
            List.of("--help"),
            List.of("cluster", "status"),
            List.of("cluster", "digest"),
            List.of("broker", "list"),
            List.of("pool", "create", "office"),
            List.of("pool", "list"),
            List.of("pool", "list", "-o", "wide"),
            List.of("host", "list"),
            List.of("resource", "create", "desktop", "--kind", "desktop", "--pool", "office"),
            List.of("resource", "list", "-o", "json"),
            List.of("session", "list", "-o", "yaml"),
            List.of("assign", "--user", "alice", "desktop"),
            List.of("config", "sample"));

    private ArchiveRun() {}

    /**
     * Rehearses.
     *
     * @param arguments a folder for what the brokers store, empty or not there; then the command that starts the JVM
     *     for {@link Commands}
     * @throws IOException if the folder cannot be written to
     * @throws InterruptedException if interrupted while the brokers start
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        int firstPort = FreePorts.next(3 * BROKERS.size());
        String address = address(firstPort);
        // No broker runs yet, but this call sets up logging, which must not happen twice at once.
        run(IS_IT_THERE, Map.of("USHER_SERVER", address));
        Map<String, String> caller = issueCertificates(folder.resolve("pki"), address);
        String peers = peers(firstPort);
        CompletableFuture<Void> ended = new CompletableFuture<>();
        for (String broker : BROKERS) {
            Path file = folder.resolve(broker + ".yaml");
            Files.writeString(
                    file,
                    "broker: {id: " + broker + "}\nstorage: {directory: '" + folder.resolve(broker) + "'}\n" + peers
                            + (broker.equals("b1") ? tls(folder.resolve("pki/b1")) : ""));
            start(List.of("server", "--config=" + file, "--storage-first-start=true"), ended);
        }
        awaitBroker(caller, ended);
        ProcessBuilder commands = new ProcessBuilder(Arrays.copyOfRange(arguments, 1, arguments.length)).inheritIO();
        commands.command().addAll(List.of(Commands.class.getName(), address(firstPort + 3)));
        commands.environment().keySet().removeIf(name -> name.startsWith("USHER_"));
        commands.environment().putAll(caller);
        commands.environment().put("XDG_CONFIG_HOME", folder.toAbsolutePath().toString());
        int exit = commands.start().waitFor();
        COMMANDS.forEach(command -> run(command, caller));
        BROKERS.forEach(broker -> run(List.of("broker", "promote", broker), caller));
        // Ends the brokers, too: they have a hook for that.
        System.exit(exit);
    }

    /** The commands alone, in a JVM of their own: the smaller their archive is, the sooner they start. */
    static final class Commands {
        private Commands() {}

        /**
         * Calls the broker that the environment names, with and without OpenSSL; one without TLS; and a socket.
         *
         * @param arguments the address of the broker without TLS
         */
        public static void main(String[] arguments) {
            // The first of the two fails, so that the login is updated later.
            String servers = "--server=" + arguments[0] + "," + System.getenv("USHER_SERVER");
            run(List.of("login", "--site=usher", servers), System.getenv());
            COMMANDS.forEach(command -> run(command, System.getenv()));
            run(IS_IT_THERE, Maps.filterKeys(System.getenv(), name -> !name.startsWith("USHER_")));
            run(IS_IT_THERE, Maps.filterKeys(System.getenv(), name -> !name.equals("PATH")));
            run(IS_IT_THERE, Map.of("USHER_SERVER", arguments[0]));
            // The path of the folder may be too long for a socket, and a refused connection needs the same classes.
            run(IS_IT_THERE, Map.of("USHER_SERVER", "/dev/null"));
            Main.main(IS_IT_THERE.toArray(String[]::new));
        }
    }

    /** Real sites use TLS, whose classes are a third of those of a command. Returns the environment of a caller. */
    private static Map<String, String> issueCertificates(Path pki, String address) {
        run(List.of("pki", "init", "--dir=" + pki), Map.of());
        run(List.of("pki", "issue", "broker", "b1", "--address=127.0.0.1", "--dir=" + pki), Map.of());
        run(List.of("pki", "issue", "user", "admin", "--dir=" + pki), Map.of());
        return Map.of(
                "USHER_SERVER", address,
                "USHER_CA", pki.resolve("admin/ca.crt").toString(),
                "USHER_CERT", pki.resolve("admin/user.crt").toString(),
                "USHER_KEY", pki.resolve("admin/user.key").toString());
    }

    private static String tls(Path files) {
        return "security: {administrators: ['cn:admin']}\napi-tls: {certificate: '" + files.resolve("api.crt")
                + "', key: '" + files.resolve("api.key") + "', client-ca: '" + files.resolve("ca.crt") + "'}\n";
    }

    private static String peers(int firstPort) {
        StringBuilder peers = new StringBuilder("peers:\n");
        for (int i = 0; i < BROKERS.size(); i++) {
            peers.append("- {id: ").append(BROKERS.get(i));
            peers.append(", api: '").append(address(firstPort + 3 * i));
            peers.append("', raft: '").append(address(firstPort + 3 * i + 1));
            peers.append("', peer: '").append(address(firstPort + 3 * i + 2)).append("'}\n");
        }
        return peers.toString();
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    private static void start(List<String> server, CompletableFuture<Void> ended) {
        Thread thread = new Thread(
                () -> {
                    int exit = run(server, Map.of());
                    ended.completeExceptionally(new IllegalStateException("a broker ended with status " + exit));
                },
                "rehearsal-server");
        thread.setDaemon(true);
        thread.start();
    }

    private static void awaitBroker(Map<String, String> caller, CompletableFuture<Void> ended)
            throws InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (run(IS_IT_THERE, caller) != ExitCode.DONE.code()) {
            // Ends the wait for a site that cannot start.
            ended.getNow(null);
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("expected a broker within " + LIMIT);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** The exit codes do not matter otherwise: a refusal, too, loads classes that refusals need. */
    private static int run(List<String> command, Map<String, String> environment) {
        Surroundings surroundings =
                new Surroundings(environment, Clock.systemUTC(), new ConsoleTerminal(), Starters.ofThisBuild());
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        String[] arguments = command.toArray(String[]::new);
        return Main.commandLineFor(surroundings, arguments)
                .setOut(nowhere)
                .setErr(nowhere)
                .execute(arguments);
    }
}
