package io.usher.node.api.mapping;

import io.usher.core.model.host.Registration;

/** Checks new addresses. The log may hold earlier ones in other forms, which stay readable. */
final class Endpoints {

    private Endpoints() {}

    /**
     * Returns a text of the form host:port.
     *
     * @throws IllegalArgumentException when the text has another form, or is an IPv6 address without brackets, whose
     *     end cannot be told from the port
     */
    static String require(String endpoint) {
        Registration.requireEndpoint(endpoint);
        String host = endpoint.substring(0, endpoint.lastIndexOf(':'));
        boolean isInBrackets = host.startsWith("[") && host.endsWith("]");
        if (host.indexOf(':') >= 0 && !isInBrackets) {
            throw new IllegalArgumentException(
                    "an IPv6 address must be in brackets, such as [2001:db8::7]:443, found '" + endpoint + "'");
        }
        return endpoint;
    }
}
