package io.usher.node.nla;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowsDomainTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # setting,    name,                 domain,       user,                 realm
            '',           vera,                 '',           vera,                 ''
            CORP,         vera,                 CORP,         vera,                 ''
            corp.example, vera,                 corp.example, vera,                 CORP.EXAMPLE
            corp.example, corp\\vera,           corp,         vera,                 CORP.EXAMPLE
            corp.example, PC1\\vera,            PC1,          vera,                 ''
            corp.example, .\\vera,              .,            vera,                 ''
            corp.example, vera@partner.example, '',           vera@partner.example, PARTNER.EXAMPLE
            '',           vera@corp.example,    '',           vera@corp.example,    CORP.EXAMPLE
            a.b.example,  vera@a.b,             '',           vera@a.b,             A.B
            """)
    void namesBecomeAccountsAndRealms(String setting, String name, String domain, String user, String realm) {
        WindowsDomain windows = new WindowsDomain(setting, List.of());

        WindowsAccount account = windows.account(name);

        assertThat(account).isEqualTo(new WindowsAccount(domain, user));
        assertThat(account.userPart()).isEqualTo("vera");
        assertThat(windows.realm(account).orElse("")).isEqualTo(realm);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # name,            realm,        enterprise name
            acme\\vera,        CORP.EXAMPLE, false
            CORP\\vera,        '',           false
            vera@Corp.Example, CORP.EXAMPLE, false
            vera@acme.example, ACME.EXAMPLE, true
            vera@sales,        '',           true
            """)
    void aDomainHasOtherNames(String name, String realm, boolean isEnterpriseName) {
        WindowsDomain windows = new WindowsDomain("corp.example", "ACME", List.of());

        WindowsAccount account = windows.account(name);

        assertThat(windows.realm(account).orElse("")).isEqualTo(realm);
        assertThat(windows.mayBeEnterpriseName(account)).isEqualTo(isEnterpriseName);
        assertThat(WindowsDomain.NONE.mayBeEnterpriseName(account)).isFalse();
    }
}
