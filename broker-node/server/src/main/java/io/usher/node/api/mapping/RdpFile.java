package io.usher.node.api.mapping;

import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceKind;
import io.usher.proto.v1.Assignment;
import java.util.Optional;

/**
 * Writes the settings file of Remote Desktop clients: one {@code name:type:value} on each line, {@code s} for a text.
 * The ticket is sent as "loadbalanceinfo", which clients send as their routing token; an application is the "alternate
 * shell" of its session, unless the host opens it itself. Names and values have no line ends: none of the texts may
 * contain control characters.
 *
 * <p>The file names only the first route. Clients do not try several addresses: an "alternate full address" replaces
 * the "full address".
 */
final class RdpFile {

    private static final String LINE_END = "\r\n";

    private RdpFile() {}

    /**
     * Returns the file for an assignment.
     *
     * @param resource the requested resource; empty if it was removed meanwhile
     */
    static String of(Assignment assignment, String user, Optional<Resource> resource) {
        StringBuilder file = new StringBuilder();
        add(file, "full address", assignment.getRoutes(0).getEndpoint());
        add(file, "username", user);
        add(file, "loadbalanceinfo", assignment.getTicket());
        resource.filter(found -> found.kind() == ResourceKind.APPLICATION && !assignment.getHostOpensResource())
                .ifPresent(application ->
                        add(file, "alternate shell", application.settings().commandLine()));
        return file.toString();
    }

    private static void add(StringBuilder file, String name, String value) {
        file.append(name).append(":s:").append(value).append(LINE_END);
    }
}
