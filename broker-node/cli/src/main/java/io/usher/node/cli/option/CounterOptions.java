package io.usher.node.cli.option;

import io.usher.proto.v1.Counter;
import io.usher.proto.v1.CounterWeights;
import io.usher.proto.v1.CustomCounter;
import io.usher.proto.v1.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What the resource-based method of a pool adds up, and how much each counts. */
public final class CounterOptions {
    private static final int DEFAULT_WEIGHT = 100;

    /** Counters of the administrator's own; empty for none. */
    private record Custom(List<CustomCounter> counters) {}

    /** Reads {@code licences=200,disk}, or {@code none}. */
    static final class CustomConverter implements ITypeConverter<Custom> {
        @Override
        public Custom convert(String text) {
            return Conversion.of(text, CustomConverter::read);
        }

        private static Custom read(String text) {
            List<CustomCounter> counters = new ArrayList<>();
            if (!text.equalsIgnoreCase("none")) {
                for (String part : text.split(",", -1)) {
                    counters.add(counter(part));
                }
            }
            return new Custom(counters);
        }

        private static CustomCounter counter(String part) {
            int equals = part.indexOf('=');
            CustomCounter.Builder counter = CustomCounter.newBuilder();
            if (equals < 0) {
                return counter.setName(part).build();
            }
            try {
                int weight = Integer.parseInt(part.substring(equals + 1));
                if (weight == 0) {
                    // The API reads 0 as the default weight.
                    throw new IllegalArgumentException(
                            "expected a weight of 1 to 1000 (omit counters that should not count)");
                }
                return counter.setName(part.substring(0, equals))
                        .setWeight(weight)
                        .build();
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("expected NAME=N with a number, found '" + part + "'", e);
            }
        }
    }

    /** Reads one counter of the administrator's own; without a number it has the default weight. */
    static final class OneConverter implements ITypeConverter<CustomCounter> {
        @Override
        public CustomCounter convert(String text) {
            CustomCounter counter = Conversion.of(text, CustomConverter::counter);
            return counter.getWeight() == 0
                    ? counter.toBuilder().setWeight(DEFAULT_WEIGHT).build()
                    : counter;
        }
    }

    /** Reads the weight of a built-in counter. The API reads 0 as 100. */
    static final class WeightConverter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("[1-9][0-9]{0,3}")) {
                throw new TypeConversionException(
                        "expected a weight of 1 to 1000 (--counters selects the counters), found '" + text + "'");
            }
            return Integer.valueOf(text);
        }
    }

    @Option(
            names = "--counters",
            paramLabel = "COUNTER,...",
            split = ",",
            hideParamSyntax = true,
            converter = WordConverter.LoadCounter.class,
            completionCandidates = WordConverter.LoadCounter.class,
            description = "Counters that the resource-based method adds up: ${COMPLETION-CANDIDATES}. Default for"
                    + " a new pool: all.")
    private List<Counter> counters = List.of();

    @Option(
            names = "--counter-weights",
            paramLabel = "COUNTER=N",
            split = ",",
            hideParamSyntax = true,
            converter = {WordConverter.LoadCounter.class, WeightConverter.class},
            description = "Weight of each counter, 1 to 1000, as in sessions=200,cpu=50; 100 if none is given."
                    + " Default for a new pool: 100 each.")
    private Map<Counter, Integer> counterWeights = Map.of();

    @Option(
            names = "--custom-counters",
            paramLabel = "NAME=N,...",
            hideParamSyntax = true,
            converter = CustomConverter.class,
            description = "Custom counters, which agents read with a program (see 'usher config sample agent'), and"
                    + " the weight of each, 1 to 1000; or none. Default for a new pool: none.")
    private Optional<Custom> custom = Optional.empty();

    public Fields fill(Fields fields, Pool.Builder pool) {
        return fields.set("counters", Optional.of(counters).filter(list -> !list.isEmpty()), pool::addAllCounters)
                .set(
                        "counter_weights",
                        Optional.of(counterWeights)
                                .filter(map -> !map.isEmpty())
                                .map(CounterOptions::weights),
                        pool::setCounterWeights)
                .set("custom_counters", custom, given -> pool.addAllCustomCounters(given.counters()));
    }

    private static CounterWeights weights(Map<Counter, Integer> given) {
        return CounterWeights.newBuilder()
                .setSessions(given.getOrDefault(Counter.COUNTER_SESSIONS, 0))
                .setMemory(given.getOrDefault(Counter.COUNTER_MEMORY, 0))
                .setCpu(given.getOrDefault(Counter.COUNTER_CPU, 0))
                .build();
    }
}
