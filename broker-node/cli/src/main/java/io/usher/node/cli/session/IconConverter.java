package io.usher.node.cli.session;

import io.usher.node.cli.output.IconText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Takes a file for a PNG, and passes names and data URLs on to the brokers, which check all of them. */
final class IconConverter implements ITypeConverter<String> {

    /** Above the brokers' limit, so that their error can say by how much an icon is too large. */
    private static final int MAX_BYTES = 256 << 10;

    @Override
    public String convert(String value) {
        String icon = IconText.isFileName(value) ? read(value) : value;
        if (IconText.isTruncated(icon)) {
            throw new TypeConversionException("the PNG is incomplete, as after an interrupted download; save it again");
        }
        return icon;
    }

    private static String read(String value) {
        try (InputStream file = Files.newInputStream(Path.of(value))) {
            byte[] picture = file.readNBytes(MAX_BYTES + 1);
            if (picture.length > MAX_BYTES) {
                throw new TypeConversionException("expected a PNG of at most 16 KiB, found a far larger file");
            }
            return IconText.of(picture);
        } catch (IOException e) {
            throw new TypeConversionException("expected a name or a PNG file, and cannot read " + value);
        }
    }
}
