package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import io.usher.node.cli.StandardOutput;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** A service that cannot start has to exit, so that systemd notices. */
class FailedStartTest {

    @Test
    void anErrorBecomesAnExitCode() {
        Runnable start = () -> {
            throw new NoClassDefFoundError("org/example/Missing");
        };
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(CommandSpec.wrapWithoutInspection(start)).setErr(new PrintWriter(err));

        int exit = Main.run(command, new StandardOutput(OutputStream.nullOutputStream()));

        assertThat(exit).isEqualTo(ExitCode.FAILED.code());
        assertThat(err.toString()).contains("NoClassDefFoundError: org/example/Missing");
    }
}
