package io.usher.core.model.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Seeds;
import io.usher.core.model.LogPosition;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Different accounts and groups never become one, and one stays one in every spelling. */
class DomainRuleTest {
    private static final NameForm CORP = NameForm.distinct(new SiteDomain("corp.example", "").aliases());
    private static final NameForm UNDECIDED = NameForm.distinct(UserDomains.DROPPED);
    private static final NameForm ALIASED = NameForm.distinct(new UserDomains(
            true,
            List.of(
                    new DomainAlias("", "corp.example"),
                    new DomainAlias("corp", "corp.example"),
                    new DomainAlias("corp.test", "corp.example"),
                    new DomainAlias("partner", "partner.example"))));

    private static final List<String> DOMAINS = List.of("", "corp.example", "partner.example", "corp.example.evil");
    private static final List<String> PARTS =
            List.of("it", "@", "\\", "+", "\\, ", " @ ", "home", "cn=", "corp", "corp.example", "partner.example");
    private static final int ROUNDS = 5_000;

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);

    /** An account or a group as its directory has it. */
    private record Entry(String name, String domain) {
        Entry in(NameForm names) {
            return domain.isEmpty() ? new Entry(name, names.domains().own()) : this;
        }
    }

    @Test
    void twoUsersAreOneExactlyIfNameAndDomainAre() {
        for (NameForm names : List.of(CORP, UNDECIDED, ALIASED)) {
            for (int i = 0; i < ROUNDS; i++) {
                Entry one = new Entry(oneOf(List.of("vera", "corp+vera", "vera.corp")), oneOf(DOMAINS));
                Entry other = new Entry(oneOf(List.of("vera", "corp+vera", "vera.corp")), oneOf(DOMAINS));
                String first = written(one, names);
                String second = written(other, names);

                assertThat(names.user(first).equals(names.user(second)))
                        .as("seed %d: %s and %s by %s", seed, first, second, names)
                        .isEqualTo(one.in(names).equals(other.in(names)));
            }
        }
    }

    @Test
    void noNameThatAnotherDomainCanHaveIsThatOfTheSite() {
        for (int i = 0; i < ROUNDS; i++) {
            String chosen = oneOf(List.of("", "corp\\", "corp+")) + "vera"
                    + oneOf(List.of("", "@corp.example", "@corp", "\\vera", "@", "\uff20corp.example"));
            String name = random.nextBoolean() ? chosen + "@partner.example" : "partner.example\\" + chosen;
            for (NameForm names : List.of(CORP, ALIASED)) {
                assertThat(List.of(names.user(name), names.group(name)))
                        .as("seed %d: %s", seed, name)
                        .allMatch(form -> form.contains("partner"));
            }
        }
    }

    @Test
    void twoGroupsAreOneExactlyIfNameAndDomainAre() {
        for (int i = 0; i < ROUNDS; i++) {
            Entry one = new Entry(groupName(), oneOf(DOMAINS.subList(0, 3)));
            Entry other = new Entry(random.nextBoolean() ? one.name() : groupName(), oneOf(DOMAINS.subList(0, 3)));
            String first = written(one, ALIASED);
            String second = written(other, ALIASED);
            boolean isSame = one.in(ALIASED).equals(other.in(ALIASED));
            String story = "seed %d: %s and %s".formatted(seed, first, second);

            assertThat(ALIASED.group(first).equals(ALIASED.group(second)))
                    .as(story)
                    .isEqualTo(isSame);
            assertThat(!isSame || ALIASED.mayBeGroup(first, second)).as(story).isTrue();
        }
    }

    @Test
    void aFormIsItsOwnFormAndThatOfItsSpellings() {
        for (int i = 0; i < ROUNDS; i++) {
            String name = oneOf(PARTS) + oneOf(PARTS) + oneOf(PARTS) + oneOf(PARTS);
            String form = ALIASED.user(name);

            assertThat(ALIASED.user(form)).as("seed %d: '%s'", seed, name).isEqualTo(form);
            assertThat(ALIASED.spellingsOfUser(name).map(ALIASED::user))
                    .as("seed %d: '%s'", seed, name)
                    .allMatch(form::equals);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"IT@Home-Office", "IT@corp", "IT @ corp.example", "OTHER\\IT", "IT@partner.example"})
    void aGroupWithAnotherDomainOrNoneIsNotTheGroupOfThatName(String group) {
        assertThat(CORP.group(group)).isNotEqualTo(CORP.group("IT"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            guests                 | CORP+guests            | true
            guests                 | ACME+guests            | true
            guests                 | guests@partner.example | true
            guests@corp.example    | guests                 | true
            guests@corp.example    | ACME\\guests           | true
            guests@corp.example    | guests@partner.example | false
            guests@partner.example | guests                 | false
            PARTNER\\guests        | CORP\\guests           | false
            guests                 | staff                  | false
            """)
    void aRuleDeniesEveryGroupThatItMayMean(String denied, String group, boolean isDenied) {
        assertThat(CORP.mayBeGroup(denied, group)).isEqualTo(isDenied);
    }

    @Test
    void aRuleDeniesTheUsersOfEveryDomainUntilTheSiteKnowsItsOwn() {
        assertThat(UNDECIDED.mayBeUser("vera", "vera@partner.example")).isTrue();
        assertThat(CORP.mayBeUser("vera", "vera@partner.example")).isFalse();
        assertThat(CORP.mayBeUser("vera", "CORP+vera")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user:bob@corp.example | bob                    | staff                 | true
            user:corp\\maria      | maria@corp.example     | staff                 | true
            user:bob              | CORP\\bob              | staff                 | true
            user:*@corp.example   | bob                    | staff                 | true
            user:*                | bob@partner.example    | staff                 | true
            group:corp+it         | bob                    | it@corp.example       | true
            group:it              | bob                    | CORP+it               | true
            user:bob              | bob@partner.example    | staff                 | false
            user:b*               | bob@partner.example    | staff                 | false
            user:c*               | CORP\\bob              | staff                 | false
            user:*@corp.example   | bob@partner.example    | staff                 | false
            group:it              | bob@partner.example    | it@partner.example    | false
            """)
    void aRoleGoesToEverySpellingAndToNobodyElse(String identity, String user, String group, boolean hasRole) {
        RoleTable table = RoleTable.EMPTY
                .with(CORP)
                .with(new RoleGrant(new IdentityPattern(identity), Role.ADMIN, LogPosition.NONE));

        assertThat(table.rolesOf(AccountNames.of(CORP, user, List.of(new GroupName(group))))
                        .contains(Role.ADMIN))
                .isEqualTo(hasRole);
    }

    /** A name that may have separators, but neither begins nor ends with a domain. */
    private String groupName() {
        StringBuilder name = new StringBuilder("it");
        for (int parts = random.nextInt(3); parts > 0; parts--) {
            name.append(oneOf(PARTS)).append(random.nextBoolean() ? "x" : "y");
        }
        return name.toString();
    }

    private String written(Entry entry, NameForm names) {
        if (entry.domain().isEmpty()) {
            return entry.name();
        }
        List<String> aliases = names.domains().domainAliases().stream()
                .filter(alias ->
                        alias.domain().equals(entry.domain()) && !alias.alias().isEmpty())
                .map(DomainAlias::alias)
                .toList();
        String domain = aliases.isEmpty() || random.nextBoolean() ? entry.domain() : oneOf(aliases);
        String text = domain.contains(".") && random.nextBoolean()
                ? entry.name() + "@" + domain
                : domain + "\\" + entry.name();
        return random.nextBoolean() ? text : " " + text.replace('r', 'R');
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
