package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import java.io.IOException;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NssAccountsTest {

    @Test
    void readsTheAccountsOfThisMachineThroughTheCLibrary() throws IOException {
        NameForm names = NameForm.distinct(new SiteDomain("corp.example", "").aliases());
        NssAccounts real = new NssAccounts(PamRule.SERVICE);
        Accounts.Account root = real.of("Root@corp.example", names).orElseThrow();

        assertThat(root).isEqualTo(new Accounts.Account("root", 0, 0));
        assertThat(real.groups(root)).contains("root");
        assertThat(real.isPersonal(root)).isFalse();
        assertThat(real.isLocked(new Accounts.Account("nobody has this name", 1, 1)))
                .isFalse();
        assertThat(real.named("nobody has this nämé")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "$y$hash,-1,false",
        "!$y$hash,-1,true",
        "!!$6$hash,-1,true",
        "!,-1,false",
        "!!,-1,false",
        "!*,-1,false",
        "$y$hash,100,true",
        "$y$hash,101,false",
        "!,1,true"
    })
    void readsLocksFromTheShadowFile(String hash, long expiryDay, boolean isLocked) {
        assertThat(NssAccounts.isLocked(hash, expiryDay, LocalDate.ofEpochDay(100)))
                .isEqualTo(isLocked);
    }
}
