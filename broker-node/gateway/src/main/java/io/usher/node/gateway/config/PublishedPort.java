package io.usher.node.gateway.config;

import io.usher.node.config.Address;
import io.usher.node.config.option.OptionTypes;

/**
 * A port of a gateway, and the resource that all its clients get.
 *
 * @param listen where clients connect
 * @param resource id of the resource
 */
public record PublishedPort(Address listen, String resource) {

    /** Reads {@code host:port=resource}. */
    public static PublishedPort parse(String text) {
        int equals = text.lastIndexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("no resource");
        }
        return new PublishedPort(
                OptionTypes.address(text.substring(0, equals)), OptionTypes.identifier(text.substring(equals + 1)));
    }

    @Override
    public String toString() {
        return listen + "=" + resource;
    }
}
