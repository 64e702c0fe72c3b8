package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.CreateSignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A person at a terminal is told what a command changed; scripts get only names and messages. */
class ChangeSummaryTest {
    private final SampleBroker broker;

    ChangeSummaryTest() throws IOException {
        broker = new SampleBroker();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void tellsAPersonWhatHappenedInsteadOfTheName() {
        assertThat(onTerminal("resource create sales --pool office").out())
                .isEqualTo("Published desktop \"sales\" from pool office.\n");
        assertThat(onTerminal("resource delete sales").out()).isEqualTo("Unpublished resource sales.\n");
    }

    @Test
    void saysWhatADryRunWouldDo() {
        Run run = onTerminal("pool create sales --dry-run");

        assertThat(run.out()).startsWith("NAME").endsWith("\nWould create pool sales.\n");
        assertThat(run.err()).isEqualTo("Nothing was changed: this was a dry run\n");
    }

    @Test
    void printsOnlyTheNameWithoutATerminal() {
        assertThat(run(new Run.NoTerminal(), "resource create sales --pool office"))
                .isEqualTo(new Run(0, "resources/sales\n", ""));
    }

    @Test
    void leavesFormatsForProgramsAloneOnATerminal() {
        assertThat(onTerminal("pool create sales -o name")).isEqualTo(new Run(0, "pools/sales\n", ""));
        assertThat(onTerminal("pool create support -o json").out())
                .startsWith("{")
                .endsWith("}\n");
        assertThat(onTerminal("pool create legal -o yaml").out())
                .contains("pools/legal")
                .doesNotContain("Created");
    }

    @Test
    void stillPrintsANewToken() {

        assertThat(onTerminal("token create user vera --role admin").out())
                .matches("Created a join token for user vera with role admin, valid until \\S+Z\\.\nusher_\\S+\n");
    }

    @Test
    void claimsNothingAfterAFailure() {
        Run run = onTerminal("pool create office");

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void asksBeforeAChangeEndsSignInsButNotInAScript() {
        SignInClaims claims =
                new SignInClaims(new UserName("vera"), List.of(), SignInMethod.HOST_ACCOUNT, "", List.of(), List.of());
        broker.commit(new CreateSignIn("a".repeat(64), claims));
        String change = "site config set sign-in.host-accounts=false";
        List<String> questions = new ArrayList<>();
        Terminal declining = new ConfirmingTerminal() {
            @Override
            public boolean confirms(String question) {
                questions.add(question);
                return false;
            }
        };

        assertThat(run(declining, change).err()).contains("nothing was changed");
        assertThat(questions).containsExactly("This ends 1 sign-in. Continue?");
        assertThat(run(new Run.NoTerminal(), change).err()).contains("this change ends 1 sign-in with a host account");
    }

    private Run onTerminal(String arguments) {
        return run(new ConfirmingTerminal(), arguments);
    }

    private Run run(Terminal terminal, String arguments) {
        return Run.with(Map.of("USHER_SERVER", broker.address()), terminal, arguments.split(" "));
    }

    /** A person who answers every question with yes. */
    static class ConfirmingTerminal implements Terminal {
        @Override
        public boolean isInteractive() {
            return true;
        }

        @Override
        public boolean confirms(String question) {
            return true;
        }

        @Override
        public Optional<String> asksForSecret(String question) {
            return Optional.empty();
        }
    }
}
