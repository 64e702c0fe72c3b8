package io.usher.node.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.Code;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.StandardOutput;
import io.usher.node.cli.Terminal;
import io.usher.node.command.local.Backups;
import io.usher.node.command.local.ProcessStarters;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** One run of the command line with everything that it printed. */
public record Run(int exit, String out, String err) {
    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    /**
     * Makes a read and a change, for tests in which calls have little time: the first of each kind in a process loads
     * so many classes that it takes seconds on a busy machine.
     */
    static void warmUp() {
        try (FakeBroker broker = new FakeBroker()) {
            broker.refuse("ListPools", Code.NOT_FOUND, "POOL_NOT_FOUND", "there is none");
            assertThat(against(broker, "pool", "list").code()).isEqualTo(ExitCode.NOT_FOUND);
            broker.refuse("CreatePool", Code.ALREADY_EXISTS, "POOL_EXISTS", "pool office exists");
            assertThat(against(broker, "pool", "create", "office").code()).isEqualTo(ExitCode.CONFLICT);
        }
    }

    static Run of(String... arguments) {
        return in(Map.of(), arguments);
    }

    /** Runs against brokers, in the order in which they are asked. */
    public static Run against(List<FakeBroker> brokers, String... arguments) {
        return in(
                Map.of(
                        "USHER_SERVER",
                        String.join(
                                ",", brokers.stream().map(FakeBroker::address).toList())),
                arguments);
    }

    public static Run against(FakeBroker broker, String... arguments) {
        return against(List.of(broker), arguments);
    }

    public static Run in(Map<String, String> environment, String... arguments) {
        return with(environment, new NoTerminal(), arguments);
    }

    static Run with(Map<String, String> environment, Terminal terminal, String... arguments) {
        ProcessStarters none =
                new ProcessStarters(Run::refuseToStart, Run::refuseToStart, Run::refuseToStart, Backups.ofThisBuild());
        return in(
                new CommandEnvironment(new HashMap<>(environment), Clock.fixed(NOW, ZoneOffset.UTC), terminal),
                none,
                arguments);
    }

    private static void refuseToStart(Object config) {
        throw new AssertionError("expected nothing to be started, found " + config);
    }

    public static Run in(CommandEnvironment surroundings, ProcessStarters starters, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.commandLineFor(new UsherCommand(surroundings, starters), arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .execute(arguments);
        return new Run(exit, out.toString(), err.toString());
    }

    /** Prints into that stream, through one that keeps its errors to itself, as that of a process does. */
    static Run into(OutputStream stream, String... arguments) {
        StandardOutput output = new StandardOutput(stream);
        StringWriter err = new StringWriter();
        PrintStream printing = new PrintStream(output, true, UTF_8);
        CommandLine commandLine = Main.commandLineFor(UsherCommand.ofProcess(), arguments)
                .setOut(new PrintWriter(new OutputStreamWriter(printing, UTF_8)))
                .setErr(new PrintWriter(err));
        return new Run(Main.run(commandLine, output, arguments), "", err.toString());
    }

    public ExitCode code() {
        for (ExitCode code : ExitCode.values()) {
            if (code.code() == exit) {
                return code;
            }
        }
        throw new AssertionError("no meaning for exit code " + exit + ": " + err);
    }

    /** Nobody is there. */
    public static final class NoTerminal implements Terminal {
        @Override
        public boolean isInteractive() {
            return false;
        }

        @Override
        public boolean confirms(String question) {
            throw new AssertionError("expected no question without a terminal, found: " + question);
        }

        @Override
        public Optional<String> asksForSecret(String question) {
            throw new AssertionError("expected no question without a terminal, found: " + question);
        }
    }
}
