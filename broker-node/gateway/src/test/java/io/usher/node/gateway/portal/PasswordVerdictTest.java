package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.gateway.directory.Restriction;
import io.usher.node.gateway.portal.http.PortalException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordVerdictTest {

    @ParameterizedTest
    @CsvSource({"ACCOUNT, wrong_password", "HOURS, outside_logon_hours", "WORKSTATION, windows_workstation_denied"})
    void aRestrictionCountsAsAGuessAndDoesNotRevealProtectedUsers(Restriction restriction, String reason) {
        PasswordVerdict verdict = PasswordVerdict.restricted("vera", restriction);

        assertThat(verdict.isWrong()).isTrue();
        assertThat(((PortalException) verdict.person().cause()).reason().code()).isEqualTo(reason);
    }
}
