package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What was chosen on the first machine is in the command that it prints for the others. */
class PortalSetupTest {

    @Test
    void passesOnTheNamesButNotTheAddressOfThisMachine() {
        assertThat(shared("--name=a.example", "--name=b.example", "--portal-listen=10.0.0.1:443"))
                .isEqualTo(" --name a.example --name b.example");
    }

    @Test
    void passesOnThatNoPortalIsWanted() {
        assertThat(shared("--no-portal")).isEqualTo(" --no-portal");
    }

    private static String shared(String... options) {
        return CommandLine.populateCommand(new PortalSetup(), options).sharedOptions();
    }
}
