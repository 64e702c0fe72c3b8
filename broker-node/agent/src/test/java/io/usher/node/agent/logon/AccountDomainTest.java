package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.SiteDomain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountDomainTest {
    @TempDir
    private Path etc;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Corp.Example                  | Corp.Example                 |              | corp.example
            partner.example, corp.example | partner.example              |              | corp.example
            partner.example, corp.example | partner.example corp.example |              |
            partner.example, corp.example | partner.example corp.example | corp.example | corp.example
            school                        | school                       |              | school
            default                       | other                        |              |
            """)
    void takesTheDomainOfSssdToWhichPlainNamesBelong(String domains, String qualified, String suffix, String expected)
            throws IOException {
        write(
                "sssd/sssd.conf",
                "[sssd]\r\n# domains = old.example\r\n domains=" + domains + "\r\n"
                        + (suffix == null ? "" : "default_domain_suffix = " + suffix));
        write(
                "sssd/conf.d/names.conf",
                qualified.replaceAll("(\\S+) ?", "[domain/$1]\nuse_fully_qualified_names = True\n"));

        assertThat(AccountDomain.read(etc).map(SiteDomain::name).orElse(null)).isEqualTo(expected);
    }

    @Test
    void takesTheDomainOfSambaOnlyIfWinbindProvidesAccounts() throws IOException {
        write("samba/smb.conf", "[global]\n   workgroup = ACME\n   realm = CORP.EXAMPLE\n");
        write("nsswitch.conf", "passwd: files # winbind\n");
        assertThat(AccountDomain.read(etc)).isEmpty();

        write("nsswitch.conf", "passwd: files winbind\n");
        assertThat(AccountDomain.read(etc)).contains(new SiteDomain("corp.example", "acme"));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(etc.resolve(file).getParent());
        Files.writeString(etc.resolve(file), text);
    }
}
