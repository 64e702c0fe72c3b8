package io.usher.node.cli.session;

import io.usher.node.cli.image.ImageKind;
import io.usher.node.cli.output.IconText;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an image file, and passes names and data URLs on to the brokers, which check them. */
final class IconConverter implements ITypeConverter<String> {

    @Override
    public String convert(String value) {
        if (IconText.isTruncated(value)) {
            throw new TypeConversionException("the PNG is incomplete, as after an interrupted download; save it again");
        }
        try {
            return IconText.isFileName(value) ? ImageKind.ICON.read(Path.of(value)) : value;
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
