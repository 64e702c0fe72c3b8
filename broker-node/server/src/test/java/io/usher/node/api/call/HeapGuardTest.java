package io.usher.node.api.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapGuardTest {
    private final HeapGuard guard = new HeapGuard();

    @Test
    void warnsBeforeItRefusesAndRecovers() {
        assertThat(after(HeapGuard.WARN_PERCENT)).containsExactly(ConditionType.HEAP_LOW);
        admit(100);

        assertThat(after(HeapGuard.REFUSE_PERCENT)).containsExactly(ConditionType.HEAP_FULL);
        admit(HeapGuard.STILL_ADMITTED);
        assertThatThrownBy(guard::admit).hasMessageContaining("its heap is 70 % full");

        guard.sample(10);
        admit(100);
        assertThat(guard.conditions()).isEmpty();
    }

    private List<ConditionType> after(int percent) {
        IntStream.range(0, HeapGuard.SAMPLES).forEach(second -> guard.sample(percent));
        return guard.conditions().stream().map(Condition::type).toList();
    }

    private void admit(int times) {
        IntStream.range(0, times).forEach(call -> guard.admit());
    }
}
