package io.usher.node.cli.option;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The name of a group; one with a comma stands in double quotes, within which picocli does not split. */
public final class GroupConverter implements ITypeConverter<String> {

    @Override
    public String convert(String text) {
        if (text.chars().filter(character -> character == '"').count() % 2 != 0) {
            throw new TypeConversionException(
                    "expected double quotes in pairs, as in '\"CN=Staff,OU=Bremen\"', found '" + text + "'");
        }
        boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }
}
