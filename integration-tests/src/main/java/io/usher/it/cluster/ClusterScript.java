package io.usher.it.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line of scripts/cluster: starts, stops, kills and pauses brokers on loopback. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        subcommands = {
            ClusterScript.Up.class,
            ClusterScript.Down.class,
            ClusterScript.Status.class,
            ClusterScript.Kill.class,
            ClusterScript.Pause.class,
            ClusterScript.Resume.class
        },
        description = "Three brokers on loopback, with their data in a folder of their own.")
public final class ClusterScript {

    /** Runs the command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        CommandLine line = new CommandLine(new ClusterScript());
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            if (failure instanceof ParameterException wrong) {
                throw wrong;
            }
            command.getErr().println("error: " + failure.getMessage());
            return 1;
        });
        line.setParameterExceptionHandler((wrong, given) -> {
            // The folder is an argument that the script adds, not the user.
            String what = wrong instanceof UnmatchedArgumentException unmatched
                    ? "'" + unmatched.getUnmatched().get(0) + "' is not known"
                    : wrong.getMessage();
            wrong.getCommandLine().getErr().println("error: " + what + "; see scripts/cluster --help");
            return 2;
        });
        System.exit(line.execute(arguments));
    }

    /** Options that select the brokers. */
    private static final class Site {

        @Option(
                names = "--folder",
                required = true,
                description = "Folder for the brokers' configuration, logs and data.")
        private Path folder = Path.of("");

        @Option(names = "--brokers", defaultValue = "3", description = "Number of brokers. Default: ${DEFAULT-VALUE}.")
        private int brokers = 3;

        @Option(
                names = "--port",
                defaultValue = "7400",
                description = "Port of the first broker; the others follow in steps of 10. Default: ${DEFAULT-VALUE}.")
        private int port = 7400;

        LocalSite site() {
            return new LocalSite(folder.toAbsolutePath().normalize(), brokers, port, Installation.ofThisBuild());
        }
    }

    /** Starts the brokers that are down. */
    @Command(name = "up", description = "Starts the brokers that are down and waits for a primary.")
    static final class Up implements Callable<Integer> {

        @Mixin
        private Site site = new Site();

        @Option(names = "--with-hosts", description = "Also starts simulated hosts, and publishes a desktop.")
        private boolean withHosts;

        @Override
        public Integer call() throws IOException {
            LocalSite local = site.site();
            for (String id : local.ids()) {
                if (local.process(id).find().isEmpty()) {
                    local.start(id);
                    System.out.println(id + " started, log in " + local.log(id));
                }
            }
            System.out.println(local.awaitPrimary() + " is the primary");
            Files.writeString(local.addressFile(), String.join(",", local.addresses()) + "\n");
            if (withHosts) {
                local.awaitEveryBroker();
                local.hosts().start();
                System.out.printf(
                        "%d simulated hosts in pool %s serve the resource \"%s\"%n",
                        LocalHosts.COUNT, LocalHosts.POOL, LocalHosts.DESKTOP);
            }
            return 0;
        }
    }

    /** Stops all brokers. */
    @Command(name = "down", description = "Stops all brokers and simulated hosts; their data stays.")
    static final class Down implements Callable<Integer> {

        @Mixin
        private Site site = new Site();

        @Override
        public Integer call() throws IOException {
            LocalSite local = site.site();
            Files.deleteIfExists(local.addressFile());
            boolean polite = local.hosts().stop();
            if (!polite) {
                System.out.println("the agent of the simulated hosts did not stop and was killed");
            }
            for (String id : local.ids()) {
                boolean stopped = local.stop(id);
                System.out.println(id + (stopped ? " is down" : " did not stop and was killed"));
                polite &= stopped;
            }
            return polite ? 0 : 1;
        }
    }

    /** Shows which brokers run. */
    @Command(name = "status", description = "Shows which processes run; 'scripts/usher cluster status' shows more.")
    static final class Status implements Callable<Integer> {

        @Mixin
        private Site site = new Site();

        @Override
        public Integer call() {
            LocalSite local = site.site();
            int down = 0;
            for (String id : local.ids()) {
                Optional<ProcessHandle> process = local.process(id).find();
                System.out.println(id + " "
                        + process.map(found -> "runs as process " + found.pid()).orElse("is down"));
                down += process.isEmpty() ? 1 : 0;
            }
            return down == 0 ? 0 : 1;
        }
    }

    /** Base of commands for single brokers. */
    abstract static class ToSome implements Callable<Integer> {

        @Mixin
        private Site site = new Site();

        @Spec
        private CommandSpec spec;

        @Parameters(arity = "0..*", paramLabel = "BROKER", description = "Ids such as b1; 'primary' for the primary.")
        private List<String> brokers = List.of();

        @Override
        public Integer call() {
            LocalSite local = site.site();
            for (String named : brokers.isEmpty() ? all(local) : brokers) {
                String id = named.equals("primary") ? local.awaitPrimary() : named;
                act(local.process(id));
                System.out.println(id + " " + done());
            }
            return 0;
        }

        /** The brokers that are meant when none is named. */
        List<String> all(LocalSite local) {
            throw new ParameterException(
                    spec.commandLine(), "expected 'primary' or one of the brokers " + local.ids() + ", found none");
        }

        abstract void act(KnownProcess process);

        abstract String done();
    }

    /** SIGKILL. */
    @Command(name = "kill", description = "Kills brokers with SIGKILL.")
    static final class Kill extends ToSome {

        @Override
        void act(KnownProcess process) {
            process.requireRunning();
            process.kill();
        }

        @Override
        String done() {
            return "was killed";
        }
    }

    /** SIGSTOP. */
    @Command(name = "pause", description = "Pauses brokers with SIGSTOP.")
    static final class Pause extends ToSome {

        @Override
        void act(KnownProcess process) {
            process.signal("STOP");
        }

        @Override
        String done() {
            return "is paused";
        }
    }

    /** SIGCONT. */
    @Command(name = "resume", description = "Resumes paused brokers with SIGCONT; all when none is named.")
    static final class Resume extends ToSome {

        @Override
        List<String> all(LocalSite local) {
            return local.ids().stream()
                    .filter(id -> local.process(id).find().isPresent())
                    .toList();
        }

        @Override
        void act(KnownProcess process) {
            process.signal("CONT");
        }

        @Override
        String done() {
            return "goes on";
        }
    }
}
