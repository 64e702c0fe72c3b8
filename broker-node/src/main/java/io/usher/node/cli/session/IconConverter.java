package io.usher.node.cli.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Takes a file for a PNG, and passes names and data URLs on to the brokers, which check all of them. */
final class IconConverter implements ITypeConverter<String> {

    /** More than brokers take, so that they say by how much a picture is too large. */
    private static final int MOST_BYTES = 256 << 10;

    @Override
    public String convert(String value) {
        if (value.startsWith("data:") || !(value.contains(".") || value.contains("/"))) {
            return value;
        }
        try (InputStream file = Files.newInputStream(Path.of(value))) {
            byte[] picture = file.readNBytes(MOST_BYTES + 1);
            if (picture.length > MOST_BYTES) {
                throw new TypeConversionException("expected a PNG of at most 16 KiB, found a far larger file");
            }
            return "data:image/png;base64," + Base64.getEncoder().encodeToString(picture);
        } catch (IOException e) {
            throw new TypeConversionException("expected a name or a PNG file, and cannot read " + value);
        }
    }
}
