package io.usher.node.cli.option;

import java.util.OptionalInt;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A limit that an option gives: a number, or the word {@code inherit} for what the pool or the site says.
 *
 * @param value empty for what is inherited
 */
public record InheritableLimit(OptionalInt value) {

    private static final String INHERIT = "inherit";

    /** The value for API fields in which 0 means "inherit". */
    public int number() {
        return value.orElse(0);
    }

    /** Reads the option. */
    public static final class Converter implements ITypeConverter<InheritableLimit> {
        @Override
        public InheritableLimit convert(String text) {
            if (text.equalsIgnoreCase(INHERIT)) {
                return new InheritableLimit(OptionalInt.empty());
            }
            try {
                return new InheritableLimit(OptionalInt.of(Integer.parseInt(text)));
            } catch (NumberFormatException e) {
                throw new TypeConversionException("expected a whole number of at most " + Integer.MAX_VALUE
                        + ", or inherit, found '" + text + "'");
            }
        }
    }

    /** Reads an option whose least number is 1, since the API takes 0 for what is inherited. */
    public static final class FromOne implements ITypeConverter<InheritableLimit> {
        @Override
        public InheritableLimit convert(String text) {
            InheritableLimit limit = new Converter().convert(text);
            if (limit.value().equals(OptionalInt.of(0))) {
                throw new TypeConversionException(
                        "expected a whole number of at least 1, or inherit, found '" + text + "'");
            }
            return limit;
        }
    }
}
