package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.usher.core.command.RegisterGateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Revocations that lock everyone out, by each command that can make one. */
class LockoutTest {
    private static final String NO_PORTAL = "with no portal left, nobody can sign in";

    @TempDir
    private Path folder;

    private SampleBroker broker;

    @BeforeEach
    void start() throws IOException {
        broker = new SampleBroker();
        succeeds("site upgrade --yes");

        succeeds(apply("{admin: ['cn:alice'], agent: ['ou:agents'], portal: ['ou:portals']}") + " --allow-lockout");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void theLastGrantOfARoleNeedsAConfirmation() {
        isRefused("role revoke portal ou:portals --dry-run", NO_PORTAL);
        isRefused("role revoke portal ou:portals --yes", NO_PORTAL);
        assertThat(succeeds("role revoke portal ou:portals --yes --allow-lockout")
                        .err())
                .contains(NO_PORTAL);
    }

    @Test
    void aGrantThatMatchesNoMachineIsNoReplacement() {
        succeeds("role grant agent ou:agnets");
        isRefused("role revoke agent ou:agents --yes", "no agent left");
        succeeds("role revoke agent ou:agnets --yes");
    }

    @Test
    void aFileIsJudgedAsAWhole() throws IOException {
        String without = apply("{admin: ['cn:alice'], agent: ['ou:agents']}");
        isRefused(without, NO_PORTAL);
        succeeds(apply("{admin: ['cn:alice'], agent: ['ou:agents'], portal: ['ou:gateways']}"));
        assertThat(succeeds(without + " --allow-lockout").err()).contains(NO_PORTAL);
    }

    @Test
    void revertingAGrantIsARevocation() throws IOException {
        String granted = succeeds("role grant gateway ou:gateways -o json").out();
        String revision =
                new JsonMapper().readTree(granted).at("/header/revision").asText();
        isRefused("audit revert " + revision + " --yes", "no gateway left");
        succeeds("audit revert " + revision + " --yes --allow-lockout");
    }

    @Test
    void theLastCertificateOfAPortalOrAdministratorNeedsAConfirmation() {
        for (String id : List.of("g1", "g2")) {
            broker.commit(new RegisterGateway(
                    new GatewayId(id), new GatewayProfile("1", "0.0.0.0:443", List.of(), List.of()), false));
        }
        succeeds("certificate revoke gateway g1 --yes");
        isRefused("certificate revoke gateway g2 --yes", NO_PORTAL);

        succeeds("role grant admin cn:bob");
        succeeds("certificate revoke user bob --yes");
        isRefused("role revoke admin cn:alice --yes", "no administrator left");
        isRefused("sign-out alice --all --yes", "no administrator left");
        succeeds("sign-out alice --all --yes --allow-lockout");
    }

    private String apply(String roles) throws IOException {
        return "apply --prune --yes -f "
                + Files.writeString(Files.createTempFile(folder, "roles", ".yaml"), "roles: " + roles);
    }

    private void isRefused(String command, String consequence) {
        Run run = run(command);
        assertThat(run.exit()).as(command).isNotZero();
        assertThat(run.err()).contains(consequence, "--allow-lockout");
    }

    private Run succeeds(String command) {
        Run run = run(command);
        assertThat(run.exit()).as("%s: %s", command, run.err()).isZero();
        return run;
    }

    private Run run(String command) {
        return Run.in(Map.of("USHER_SERVER", broker.address()), command.split(" "));
    }
}
