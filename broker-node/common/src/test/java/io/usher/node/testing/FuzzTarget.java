package io.usher.node.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A parser that {@code scripts/test --fuzz} runs with Jazzer. As a unit test it only gets its seeds. */
public abstract class FuzzTarget {
    /** Returns valid inputs, from which the fuzzer starts. */
    protected abstract List<byte[]> seeds() throws Exception;

    /**
     * Returns whether the parser has accepted the input. Catches its documented refusal; any exception is a finding.
     */
    protected abstract boolean accepts(byte[] input) throws Exception;

    @Test
    public void acceptsItsSeedsAndSurvivesTheirBeginnings() throws Exception {
        for (byte[] seed : seeds()) {
            assertThat(accepts(seed)).as(HexFormat.of().formatHex(seed)).isTrue();
            for (int length = 0; length < seed.length; length++) {
                accepts(Arrays.copyOf(seed, length));
            }
        }
    }

    /** What Jazzer calls. */
    public static final class Driver {
        private static Optional<FuzzTarget> target = Optional.empty();

        private Driver() {}

        /** Creates the target of the class that the argument names, and adds its seeds to the folder corpus. */
        public static void fuzzerInitialize(String[] arguments) throws Exception {
            var constructor =
                    Class.forName(arguments[0]).asSubclass(FuzzTarget.class).getDeclaredConstructor();
            constructor.setAccessible(true);
            target = Optional.of(constructor.newInstance());
            List<byte[]> seeds = target.get().seeds();
            for (int i = 0; i < seeds.size(); i++) {
                Files.write(Path.of("corpus", "seed-" + i), seeds.get(i));
            }
        }

        public static void fuzzerTestOneInput(byte[] input) throws Exception {
            target.orElseThrow().accepts(input);
        }
    }
}
