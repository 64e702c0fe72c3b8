package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.cache.Cache;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.CallerRoles;
import io.usher.node.api.access.CallerRoles.Known;
import io.usher.node.api.caller.Identity;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How many callers the door remembers. */
class AuthorizationMemoryTest {

    private final Cache<Object, Known> memory = CallerRoles.memory();

    @Test
    void remembersFewerPeopleTheMoreGroupsTheyHave() {
        remember(10_000, 200);

        assertThat(memory.size()).isBetween(1_000L, 2_500L);
    }

    @Test
    void remembersNoMoreThanTheLargestSiteHasHoweverFewNamesTheyHave() {
        remember(60_000, 1);

        assertThat(memory.size()).isBetween(40_000L, 50_000L);
    }

    private void remember(int callers, int names) {
        Identity identity = new Identity(Collections.nCopies(names, "oidc-group:staff"), "", List.of(), List.of());
        for (int caller = 0; caller < callers; caller++) {
            memory.put(caller, new Known(identity, RoleTable.EMPTY, Set.of()));
        }
    }
}
