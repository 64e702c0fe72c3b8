package io.usher.core.state.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** However rows come and go, the table finds and lists them as a tree would. */
class PagedTableTest {

    private record Row(int key, String text) {}

    private static final int STEPS = 40_000;

    private final SplittableRandom chance = new SplittableRandom(4711);
    private final PagedTable<Integer, Row> table = new PagedTable<>(Row::key);
    private final NavigableMap<Integer, Row> expected = new TreeMap<>();

    @Test
    void keepsRowsThatComeInOrderAndGoAgain() {
        for (int step = 0; step < STEPS; step++) {
            put(step);
            // A storm of logons first, then as many go as come.
            if (step > 5_000) {
                remove(chance.nextInt(step));
                remove(expected.firstKey());
            }
            compare(step, chance.nextInt(STEPS));
        }
    }

    @Test
    void keepsRowsThatComeInAnyOrder() {
        for (int step = 0; step < STEPS; step++) {
            // Grows to some pages, shrinks to nothing, and grows again.
            boolean grows = step % 20_000 < 10_000;
            if ((chance.nextInt(4) == 0) != grows) {
                put(chance.nextInt(10_000));
            } else {
                remove(expected.isEmpty() ? 1 : expected.ceilingKey(chance.nextInt(expected.lastKey() + 1)));
            }
            compare(step, chance.nextInt(10_000));
        }
    }

    @Test
    void keepsRowsThatComeFromTheLastToTheFirst() {
        for (int key = 0; key < 1_024; key++) {
            put(key);
        }
        for (int key = STEPS; key > STEPS / 2; key--) {
            put(key);
            compare(key, chance.nextInt(STEPS));
        }
    }

    private void put(int key) {
        Row row = new Row(key, "row " + chance.nextInt());
        assertThat(table.put(row)).isEqualTo(Optional.ofNullable(expected.put(key, row)));
    }

    private void remove(int key) {
        assertThat(table.remove(key)).isEqualTo(Optional.ofNullable(expected.remove(key)));
    }

    private void compare(int step, int key) {
        assertThat(table.size()).isEqualTo(expected.size());
        assertThat(table.find(key)).isEqualTo(Optional.ofNullable(expected.get(key)));
        // Not with a stream, which would count the whole tail of the map first.
        Iterator<Row> tail = expected.tailMap(key, false).values().iterator();
        List<Row> next = new ArrayList<>();
        while (tail.hasNext() && next.size() < 3) {
            next.add(tail.next());
        }
        assertThat(table.after(key, 3)).isEqualTo(next);
        if (step % 1_000 == 0) {
            assertThat(List.copyOf(table.all())).isEqualTo(List.copyOf(expected.values()));
        }
    }
}
