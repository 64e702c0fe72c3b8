package io.usher.node.command.local;

import io.usher.node.agent.config.AgentConfiguration;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.Version;
import io.usher.node.config.option.ConfigText;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Settings;
import io.usher.node.gateway.config.GatewayConfiguration;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs for configurations; none of them asks a broker. */
@Command(
        name = "config",
        mixinStandardHelpOptions = true,
        description = "Generate, check and print the configuration of a broker, agent or gateway.")
@Subcommands({ConfigCommand.Sample.class, ConfigCommand.Check.class, ConfigCommand.Print.class})
public final class ConfigCommand extends CommandGroup {

    /** Whose configuration. */
    public enum Kind {
        SERVER,
        AGENT,
        GATEWAY;

        private Configuration<?> configuration() {
            return switch (this) {
                case SERVER -> new ServerConfiguration();
                case AGENT -> new AgentConfiguration();
                case GATEWAY -> new GatewayConfiguration();
            };
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What all verbs share. */
    @Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
    abstract static class Verb implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Parameters(
                arity = "0..1",
                defaultValue = "server",
                paramLabel = "KIND",
                description = "Which program: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
        private Kind kind;

        @Override
        public final Integer call() {
            PrintWriter out = spec.commandLine().getOut();
            out.print(text(kind.configuration()));
            out.flush();
            return ExitCode.DONE.code();
        }

        /** What is printed. */
        abstract String text(Configuration<?> configuration);

        final void warn(String warning) {
            spec.commandLine().getErr().println("warning: " + warning);
            spec.commandLine().getErr().flush();
        }

        final Instant now() {
            return CommandEnvironment.of(spec).clock().instant();
        }

        final Map<String, String> environment() {
            return CommandEnvironment.of(spec).environment();
        }
    }

    /** Prints a sample. */
    @Command(
            name = "sample",
            description = "Print a configuration file with every option, its purpose and its default value.",
            footer = {"  usher config sample > usher.yaml", "  usher config sample agent > agent.yaml"})
    static final class Sample extends Verb {
        @Override
        String text(Configuration<?> configuration) {
            return ConfigText.sample(configuration);
        }
    }

    /** Reads a configuration. */
    abstract static class Reading extends Verb {
        @Mixin
        private ConfigFiles files;

        final List<? extends Loaded<?>> load(Configuration<?> configuration) {
            return configuration.loadAll(files.sources(environment(), Map.of()));
        }

        final ConfigFiles files() {
            return files;
        }
    }

    /** Finds every mistake. */
    @Command(
            name = "check",
            description = "Check a configuration file and the environment, and that this machine has the"
                    + " certificates, addresses and programs they need. Exit code: 0 valid, 2 invalid.",
            footer = {
                "  usher config check --config usher.yaml",
                "  usher config check --config head-office.yaml --config branch.yaml"
            })
    static final class Check extends Reading {
        @Override
        String text(Configuration<?> configuration) {
            List<Settings> settings = new ArrayList<>();
            load(configuration).forEach(loaded -> settings.add(loaded.settings()));
            MachineChecks.require(configuration, settings, now());
            settings.forEach(one -> configuration.doubts(one).forEach(this::warn));
            return "";
        }
    }

    /** Prints what is in effect. */
    @Command(
            name = "print",
            description = "Print every effective value with its source. The output is itself a configuration file.",
            footer = "  usher config print --config usher.yaml")
    static final class Print extends Reading {
        @Override
        String text(Configuration<?> configuration) {
            return files().print(load(configuration));
        }
    }
}
