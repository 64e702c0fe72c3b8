package io.usher.node.cli.option;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The name of a user to search for. An empty one, as from an unset variable, would match all users. */
public final class UserConverter implements ITypeConverter<String> {

    @Override
    public String convert(String text) {
        if (text.isBlank()) {
            throw new TypeConversionException("expected the name of a user, found '" + text + "'");
        }
        return text;
    }
}
