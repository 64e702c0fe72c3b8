package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The options for ACME are checked before anything is changed. No step runs, so no CA is contacted. */
class TrustedPortalSetupTest {
    private static final String DIRECTORY = "https://127.0.0.1/dir";

    @TempDir
    private Path root;

    private List<SetupStep> steps(String options) {
        GatewayJoinCommand command = new GatewayJoinCommand();
        CommandLine line = new CommandLine(command).registerConverter(Path.class, Path::of);
        line.parseArgs(
                ("TOKEN --dry-run --root " + root + " --acme-directory " + DIRECTORY + " " + options).split(" "));
        TrustedPortalSetup setup = line.getMixins().values().stream()
                .filter(TrustedPortalSetup.class::isInstance)
                .map(TrustedPortalSetup.class::cast)
                .findFirst()
                .orElseThrow();
        setup.plan(command, "g1", () -> "g1.internal.example");
        return setup.withCertificate(List.of(), command.folders());
    }

    @Test
    void ordersOnlyTheGivenDomainNames() {
        assertThat(steps("--acme --name Desk.example --name 10.0.0.7 --name desk"))
                .extracting(SetupStep::what)
                .containsExactly("get a certificate for desk.example from " + DIRECTORY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --acme                                              | needs a portal with a DNS name
            --acme --name 10.0.0.7                              | needs a portal with a DNS name
            --acme --name desk.example --no-portal              | needs a portal with a DNS name
            --name desk.example                                 | need --acme
            --acme --name desk.example --acme-email a@b,c@d     | one email address
            --acme --name desk.example --acme-ca missing.crt    | missing.crt
            """)
    void refusesWhatCannotWork(String options, String complaint) {
        assertThatThrownBy(() -> steps(options)).hasMessageContaining(complaint);
    }
}
