package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.http.Exchange;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a browser's operating system, for access rules. Browsers do not tell its real version. */
final class UserAgent {

    /** In order: Android also says "Linux", and iOS "like Mac OS X". */
    private static final List<Map.Entry<String, String>> SYSTEMS = List.of(
            Map.entry("Windows", "Windows"),
            Map.entry("Android", "Android"),
            Map.entry("iPhone", "iOS"),
            Map.entry("iPad", "iOS"),
            Map.entry("CrOS", "ChromeOS"),
            Map.entry("Macintosh", "macOS"),
            Map.entry("Linux", "Linux"));

    private UserAgent() {}

    /** Empty if it is unknown. */
    static String operatingSystem(Exchange exchange) {
        return operatingSystem(
                Objects.requireNonNullElse(exchange.context().request().getHeader(HttpHeaders.USER_AGENT), ""));
    }

    static String operatingSystem(String header) {
        return SYSTEMS.stream()
                .filter(system -> header.contains(system.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }
}
