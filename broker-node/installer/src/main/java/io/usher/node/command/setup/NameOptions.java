package io.usher.node.command.setup;

import io.usher.node.command.setup.NameOptions.IdConverter;
import io.usher.node.config.option.OptionTypes;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that override the detected id and address of this machine. */
final class NameOptions {
    @Option(
            names = "--id",
            paramLabel = "ID",
            converter = IdConverter.class,
            description = "Id in the site. Default: this machine's host name.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description = "DNS name or IP address at which other machines reach this one. Default: its outgoing IP"
                    + " address.")
    private Optional<String> address = Optional.empty();

    String id(MachineFolders folders) {
        return id.orElseGet(() -> OwnAddress.id(folders.root()));
    }

    /** @param found looks for one if none is given */
    String address(Supplier<String> found) {
        return address.orElseGet(found);
    }

    /** Reads an id of a site, a broker or a host. */
    static final class IdConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            try {
                return OptionTypes.identifier(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(
                        "expected 1 to 63 characters of a-z, 0-9, and inside also '-' and '.', found '" + value + "'");
            }
        }
    }
}
