package io.usher.node.command;

import io.usher.node.cli.output.OutputFormat;
import io.usher.node.command.CompletionCommand.Shell;
import io.usher.node.command.local.ConfigCommand.Kind;
import io.usher.node.command.local.PkiCommand;
import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts numbers, booleans and our own enums, with error messages in the terms of the help. */
public final class PlainConverters {
    private PlainConverters() {}

    public static void addTo(CommandLine commandLine) {
        commandLine
                .registerConverter(OutputFormat.class, words(OutputFormat.class))
                .registerConverter(Kind.class, words(Kind.class))
                .registerConverter(PkiCommand.Kind.class, words(PkiCommand.Kind.class))
                .registerConverter(Shell.class, words(Shell.class))
                .registerConverter(int.class, PlainConverters::wholeNumber)
                .registerConverter(Integer.class, PlainConverters::wholeNumber)
                .registerConverter(long.class, PlainConverters::longNumber)
                .registerConverter(Long.class, PlainConverters::longNumber)
                .registerConverter(boolean.class, PlainConverters::truth)
                .registerConverter(Boolean.class, PlainConverters::truth);
    }

    private static <E extends Enum<E>> ITypeConverter<E> words(Class<E> type) {
        return value -> Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.toString().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("expected one of "
                        + Arrays.stream(type.getEnumConstants())
                                .map(Enum::toString)
                                .collect(Collectors.joining(", "))
                        + ", found '" + value + "'"));
    }

    private static Boolean truth(String value) {
        if (value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")) {
            return Boolean.valueOf(value);
        }
        throw new TypeConversionException("expected true or false, found '" + value + "'");
    }

    private static Long longNumber(String value) {
        try {
            return Long.valueOf(value);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("expected a whole number, found '" + value + "'");
        }
    }

    private static Integer wholeNumber(String value) {
        try {
            return Integer.valueOf(value);
        } catch (NumberFormatException e) {
            throw new TypeConversionException(
                    "expected a whole number of at most " + Integer.MAX_VALUE + ", found '" + value + "'");
        }
    }
}
