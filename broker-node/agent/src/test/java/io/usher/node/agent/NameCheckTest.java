package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.DomainAlias;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameCheckTest {

    private static final NameForm DROPPED = new NameForm(false, UserDomains.DROPPED);

    private final List<String> warnings = new ArrayList<>();
    private final NameCheck check = new NameCheck(warnings::add);

    @Test
    void warnsOnceOfAHostThatKnowsAUserByAnotherNameThanTheBrokers() {
        NameForm kept = new NameForm(false, UserDomains.KEPT);

        look(kept, List.of("vera"), "vera@corp.example", "bob");
        look(kept, List.of("vera"), "vera@corp.example", "bob");

        assertThat(warnings).hasSize(1);
        assertThat(warnings.get(0)).contains("'vera@corp.example'", "'vera'", "usher site config show site");
    }

    @Test
    void saysNothingWhereNamesFit() {
        NameForm mapped = new NameForm(false, new UserDomains(true, List.of(new DomainAlias("", "corp.example"))));

        look(DROPPED, List.of("vera", "corp\\bob"), "vera@corp.example", "CORP\\vera", "bob", "bob");
        look(mapped, List.of("vera"), "vera@corp.example", "vera@partner.example");

        assertThat(warnings).isEmpty();
    }

    private void look(NameForm names, List<String> arriving, String... shown) {
        check.look(names, arriving, Stream.of(shown).map(UserName::new).toList());
    }
}
