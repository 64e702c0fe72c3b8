package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InlineOrPoolTest {

    private final List<Runnable> pool = new ArrayList<>();
    private final List<String> ran = new ArrayList<>();
    private final InlineOrPool events = new InlineOrPool(pool::add);

    @Test
    void noEventOvertakesOneThatWentToThePool() {
        events.run(false, () -> ran.add("first"));
        events.run(true, () -> ran.add("slow"));
        events.run(false, () -> ran.add("behind it"));
        assertThat(ran).containsExactly("first");

        pool.remove(0).run();
        events.run(false, () -> ran.add("last"));

        assertThat(ran).containsExactly("first", "slow", "behind it", "last");
        assertThat(pool).isEmpty();
    }
}
