package io.usher.node.command.local;

import io.usher.node.broker.FirstStartException;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.Version;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.ConfigurationException;
import io.usher.node.config.option.Loaded;
import io.usher.node.telemetry.LogThreshold;
import io.usher.node.telemetry.Logging;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A command that works in this process, with a configuration from file, environment and flags.
 *
 * @param <C> the configuration
 */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
public abstract class RunCommand<C> implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ConfigFiles files;

    @Option(names = "--print-config", description = "Print every effective value with its source, and exit.")
    private boolean printConfig;

    private final Configuration<C> configuration;

    public RunCommand(Configuration<C> configuration) {
        this.configuration = configuration;
    }

    public final Configuration<C> configuration() {
        return configuration;
    }

    @Override
    public final Integer call() throws Exception {
        CommandEnvironment surroundings = CommandEnvironment.of(spec);
        List<Loaded<C>> loaded = load(surroundings);
        if (printConfig) {
            spec.commandLine().getOut().print(files.print(loaded));
            spec.commandLine().getOut().flush();
            return ExitCode.DONE.code();
        }
        Logging.startService(level(loaded.get(0).config()));
        loaded.stream()
                .flatMap(one -> configuration.doubts(one.settings()).stream())
                .forEach(doubt -> LoggerFactory.getLogger(RunCommand.class).warn("{}", doubt));
        run(ProcessStarters.of(spec), loaded.stream().map(Loaded::config).toList());
        return ExitCode.DONE.code();
    }

    private List<Loaded<C>> load(CommandEnvironment surroundings) {
        try {
            return configuration.loadAll(
                    files.sources(surroundings.environment(), ConfigurationFlags.given(spec, configuration)));
        } catch (ConfigurationException e) {
            throw explain(e);
        }
    }

    /** Returns the error to show for an invalid configuration. */
    protected RuntimeException explain(ConfigurationException invalid) {
        return invalid;
    }

    private void run(ProcessStarters starters, List<C> configs) throws Exception {
        try {
            start(starters, configs);
        } catch (FirstStartException e) {
            throw failed(ExitCode.FIRST_START_REFUSED, Objects.requireNonNullElse(e.getCause(), e));
        } catch (IOException | IllegalArgumentException e) {
            throw failed(ExitCode.FAILED, e);
        }
    }

    private CommandFailedException failed(ExitCode code, Throwable why) {
        LoggerFactory.getLogger(RunCommand.class).debug("could not start", why);
        return new CommandFailedException(code, failure(), FileFailureText.of(why), "correct this and try again");
    }

    /** What could not be done when it failed. */
    protected String failure() {
        return "cannot start the " + configuration.command();
    }

    protected final CommandSpec spec() {
        return spec;
    }

    /** How much it logs. */
    protected abstract LogThreshold level(C config);

    /** Chooses what runs them, and has it do so. */
    protected abstract void start(ProcessStarters starters, List<C> configs) throws Exception;

    /**
     * The only one, for commands that work on one broker.
     *
     * @throws ParameterException when several were given
     */
    protected final C single(List<C> configs) {
        if (configs.size() > 1) {
            throw new ParameterException(
                    spec.commandLine(), "expected one file with --config, found " + configs.size());
        }
        return configs.get(0);
    }
}
