package io.usher.node.cli.option;

import com.google.protobuf.util.Durations;
import io.usher.node.config.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.ITypeConverter;

/** The value of an option that takes a duration, or {@code never} to leave its field unset. */
public record OptionalDuration(Optional<Duration> value) {
    /** Reads the option. */
    public static final class Converter implements ITypeConverter<OptionalDuration> {
        @Override
        public OptionalDuration convert(String text) {
            return new OptionalDuration(
                    text.equalsIgnoreCase("never")
                            ? Optional.empty()
                            : Optional.of(Conversion.of(text, DurationText::parse)));
        }
    }

    /** Sets a field unless the value is never. */
    public void give(Consumer<com.google.protobuf.Duration> setter) {
        value.map(Duration::toMillis).map(Durations::fromMillis).ifPresent(setter);
    }
}
