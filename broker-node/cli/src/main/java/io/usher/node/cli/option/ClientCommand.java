package io.usher.node.cli.option;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Version;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.LoginBrokers;
import io.usher.node.cli.client.SavedLogin;
import io.usher.node.cli.output.OutputFormat;
import io.usher.node.cli.output.Printer;
import io.usher.node.telemetry.Logging;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that asks the brokers something. */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
public abstract class ClientCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection;

    @Mixin
    private OutputOptions output;

    @Mixin
    private VerbosityOption verbosity;

    private Optional<SavedLogin> usedLogin = Optional.empty();

    @Override
    public final Integer call() {
        Logging.start(verbosity.level());
        Printer printer = output.printer(spec, defaultFormat(), isDryRun());
        BrokersToAsk brokers = connection.brokers(spec);
        if (!replacesLogin()) {
            brokers.requireUnexpiredLogin();
        }
        usedLogin = brokers.login();
        try (BrokerClient broker = connect(brokers)) {
            ExitCode end = run(broker, printer);
            if (isDryRun() && !printer.isForPrograms()) {
                spec.commandLine().getErr().println("Nothing was changed: this was a dry run");
                spec.commandLine().getErr().flush();
            }
            brokers.login().ifPresent(login -> LoginBrokers.update(login, broker, now()));
            return end.code();
        } catch (CallFailedException e) {
            throw connection.explain(e, brokers);
        }
    }

    private BrokerClient connect(BrokersToAsk brokers) {
        BrokerClient broker = connection.connect(spec, brokers, requestId());
        return reviewed(isDryRun() ? broker.asDryRun() : broker);
    }

    BrokerClient reviewed(BrokerClient broker) {
        return broker;
    }

    /** Does what the command is for. */
    protected abstract ExitCode run(BrokerClient broker, Printer printer);

    /** Has the saved login, if the command uses one, follow a rotation of the site's CA now. */
    protected final void followRotation(BrokerClient broker) {
        usedLogin.ifPresent(login -> login.followRotation(broker));
    }

    /** The options about brokers and about the caller. */
    protected final ConnectionOptions connection() {
        return connection;
    }

    /** Connects to other brokers with the same credentials. The caller closes the client. */
    protected final BrokerClient connectTo(ConnectionOptions.Asked others) {
        return connection.connect(spec, others, requestId());
    }

    /** The format unless another one was asked for. */
    public OutputFormat defaultFormat() {
        return OutputFormat.TABLE;
    }

    /** The request id that the user chose, for commands that change something. */
    protected Optional<String> requestId() {
        return Optional.empty();
    }

    /** Whether the command makes a new login, and so also runs when the saved one has expired. */
    protected boolean replacesLogin() {
        return false;
    }

    /** Whether this is a dry run. */
    protected boolean isDryRun() {
        return false;
    }

    /** Prints a note on standard error. */
    public final void printNote(String text) {
        spec.commandLine().getErr().println(text);
        spec.commandLine().getErr().flush();
    }

    public final CommandSpec spec() {
        return spec;
    }

    protected final CommandEnvironment surroundings() {
        return CommandEnvironment.of(spec);
    }

    public final Instant now() {
        return surroundings().clock().instant();
    }
}
