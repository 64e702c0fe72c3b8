package io.usher.node.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.security.Role;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.siteconfig.MachineAccess;
import io.usher.node.pki.Authority;
import io.usher.node.pki.Credentials;
import io.usher.node.pki.Holder;
import io.usher.node.pki.ProgramCertificate;
import io.usher.node.pki.Purpose;
import io.usher.node.siteconfig.section.SiteSections;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A program is neither a user nor a machine. */
class ProgramIdentityTest {

    private final Authority authority = Authority.create("test", Instant.now(), Duration.ofDays(1));

    @Test
    void aUserInAGroupOfTheSameNameIsNoProgram() {
        assertThat(identity(ProgramCertificate.holder("siem")).names()).containsExactly("credential:siem");
        for (List<String> units :
                List.of(List.of("users", "usher-credentials"), List.of("usher-credentials", "users"))) {
            assertThat(identity(new Holder("siem", units, List.of())).name()).isEqualTo("cn:siem");
        }
    }

    @Test
    void theRoleOfGatewaysGivesAProgramNoSecrets() {
        Caller program = new Caller(identity(ProgramCertificate.holder("kiosk")), Set.of(Role.GATEWAY), "");

        assertThatThrownBy(() -> MachineAccess.sections(SiteSections.CATALOG, program))
                .isInstanceOf(ApiException.class);
    }

    private Identity identity(Holder holder) {
        Credentials issued = authority.issue(holder, Purpose.CLIENT, Instant.now(), Duration.ofDays(1));
        return CertificateNames.of(issued.certificate());
    }
}
