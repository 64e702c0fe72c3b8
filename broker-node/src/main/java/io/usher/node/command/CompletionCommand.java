package io.usher.node.command;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Version;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints what a shell needs to complete commands and options. */
@Command(
        name = CompletionCommand.NAME,
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Print a shell completion script for commands, options and their values.",
        footer = {
            "  source <(usher completion bash)",
            "  usher completion bash > /etc/bash_completion.d/usher",
            "  source <(usher completion zsh)",
            "  usher completion zsh > /usr/local/share/zsh/site-functions/_usher"
        })
public final class CompletionCommand implements Callable<Integer> {
    static final String NAME = "completion";

    /**
     * What zsh needs behind the script. It has no compopt, and an alias of that name does not reach functions that it
     * loads from a directory of its fpath. There the whole script is the function that is called for the first
     * completion of a shell, and so has to answer that one, too.
     */
    private static final String ZSH_ENDING = """

            unalias compopt
            if [[ "${funcstack[1]:-}" == _usher ]]; then
              _bash_complete -o default -F _complete_usher
            fi
            """;

    /** Shells that take the script; zsh reads the one for bash through its bashcompinit, which the script calls. */
    public enum Shell {
        BASH,
        ZSH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "The shell: ${COMPLETION-CANDIDATES}.")
    private Shell shell;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        if (shell == Shell.ZSH) {
            // Lets the script also lie in a directory of zsh's fpath.
            out.println("#compdef usher");
        }
        out.print(AutoComplete.bash("usher", spec.root().commandLine()));
        if (shell == Shell.ZSH) {
            out.print(ZSH_ENDING);
        }
        out.flush();
        return ExitCode.DONE.code();
    }
}
