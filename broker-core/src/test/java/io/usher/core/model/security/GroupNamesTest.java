package io.usher.core.model.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.resource.GroupMatch;
import io.usher.core.model.resource.Memberships;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupNamesTest {
    private static final List<String> PARTS =
            List.of("it", "it", "@", "@", "\\", "\\, ", " @ ", "home", "cn=", "corp.test", "xcorp.example");
    private static final List<String> DOMAINS = List.of("corp.example", "partner.example");
    private static final UserDomains ALIASED = new UserDomains(
            true, List.of(new DomainAlias("ACME", "corp.example"), new DomainAlias("", "corp.example")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vera              |                           |                          | staff@corp.example    | false
            vera@corp.example |                           |                          | Staff@Corp.Example    | true
            vera@corp.example |                           |                          | CORP\\staff           | true
            vera@corp.example |                           |                          | staff@corp            | false
            vera@corp.example |                           |                          | staff@partner.example | false
            ACME\\vera        |                           |                          | ACME\\staff           | true
            vera              | sign-in.directory.base    | OU=A, DC=Corp,DC=example | staff@corp.example    | true
            vera              | sign-in.directory.base    | dc=corp,dc=example       | CORP\\staff           | true
            vera              | sign-in.directory.base    | dc=corp,dc=example       | staff@Home-Office     | false
            vera              | sign-in.directory.account | usher@corp.example       | staff@corp.example    | true
            vera              | sign-in.directory.bind-as | ACME\\{user}             | ACME\\staff           | true
            vera              | sign-in.oidc.domains      | Corp.Example             | staff@corp.example    | true
            vera              | windows.domain            | corp.example             | staff@corp.example    | true
            vera              | windows.netbios-name      | ACME                     | acme\\staff           | true
            """)
    void rulesAndRolesDropOnlyAKnownDomain(String user, String key, String value, String group, boolean isStaff) {
        List<ConfigEntry> config = key == null ? List.of() : List.of(new ConfigEntry(key, List.of(value), ""));
        Site site = site(UserDomains.DROPPED, config);
        List<GroupName> groups = List.of(new GroupName(group));

        assertThat(GroupNames.of(site, user).isSame(group, "staff")).isEqualTo(isStaff);
        assertThat(AccountNames.of(site, user, groups).contains("group:staff")).isEqualTo(isStaff);
    }

    @Test
    void keptDomainsAreTheSameOnlyByTheirAliases() {
        GroupNames rule = GroupNames.of(site(ALIASED, List.of()), "vera@partner.example");

        assertThat(List.of("staff", "ACME\\staff", "staff@corp.example"))
                .extracting(rule::form)
                .containsOnly("staff@corp.example");
        assertThat(rule.isSame("staff", "staff@partner.example")).isFalse();
    }

    @Test
    void twoDifferentGroupsNeverBecomeOne() {
        long seed = Long.getLong("usher.seed", new Random().nextLong());
        Random random = new Random(seed);
        List<ConfigEntry> config = List.of(new ConfigEntry("sign-in.oidc.domains", DOMAINS, ""));
        for (UserDomains domains : List.of(UserDomains.DROPPED, UserDomains.KEPT, ALIASED)) {
            GroupNames rule = GroupNames.of(site(domains, config), "vera");
            for (int i = 0; i < 2_000; i++) {
                Generated one = Generated.of(random);
                Generated other = Generated.of(random);
                String story = "seed %d, %s: %s and %s".formatted(seed, domains, one, other);
                Memberships member = Memberships.of(rule, GroupMatch.KNOWN_DOMAINS, List.of(new GroupName(one.text())));

                assertThat(member.contains(other.text(), false)).as(story).isEqualTo(one.isSame(other, domains));
                if (rule.names().user(one.text()).equals(rule.names().user(other.text()))) {
                    assertThat(member.contains(other.text(), true)).as(story).isTrue();
                }
                if (!one.name().equals(other.name())) {
                    assertThat(rule.form(one.text())).as(story).isNotEqualTo(rule.form(other.text()));
                }
            }
        }
    }

    /** A group whose own name has separators but no known domain, and how a source writes it. */
    private record Generated(String name, String domain, String text) {
        static Generated of(Random random) {
            StringBuilder name = new StringBuilder("it");
            for (int parts = random.nextInt(3); parts > 0; parts--) {
                name.append(PARTS.get(random.nextInt(PARTS.size()))).append(random.nextBoolean() ? "x" : "y");
            }
            String domain = DOMAINS.get(random.nextInt(DOMAINS.size()));
            return switch (random.nextInt(3)) {
                case 0 -> new Generated(name.toString(), "", name.toString());
                case 1 -> new Generated(name.toString(), domain, name + "@" + domain);
                default -> new Generated(name.toString(), domain, domain + "\\" + name);
            };
        }

        boolean isSame(Generated other, UserDomains domains) {
            String both = domain + other.domain;
            boolean lacksDomain = domain.isEmpty() || other.domain.isEmpty();
            boolean isImplied = !domains.domainsKept() || (domains.equals(ALIASED) && both.equals("corp.example"));
            return name.equals(other.name) && (domain.equals(other.domain) || (lacksDomain && isImplied));
        }
    }

    private static Site site(UserDomains domains, List<ConfigEntry> config) {
        return new Site(
                        new SiteId("test"),
                        "",
                        SiteSettings.DEFAULTS.with(domains),
                        FeatureLevel.highest(),
                        LogPosition.NONE)
                .withConfig(Optional.of(new SiteConfig(config, LogPosition.NONE)));
    }
}
