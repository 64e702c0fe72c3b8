package io.usher.node.gateway.portal;

import io.usher.node.gateway.portal.rdp.ChannelRules;
import io.usher.proto.v1.Transfer;
import io.usher.proto.v1.UserResource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a resource asks of the connection. It is sealed with the place in the queue, and then with the launch.
 *
 * @param commandLine the alternate shell; empty for a desktop, and for a host that opens the resource itself
 */
record LaunchTerms(String commandLine, ChannelRules rules) {

    static LaunchTerms of(UserResource resource) {
        return new LaunchTerms(
                resource.getCommandLine(),
                new ChannelRules(
                        Set.copyOf(resource.getBlockedTransfersList()),
                        resource.getMicrophone(),
                        resource.getMultipleMonitors()));
    }

    static LaunchTerms read(JsonObject json) {
        Set<Transfer> blocked = json.getJsonArray("blocked").stream()
                .map(name -> Transfer.valueOf((String) name))
                .collect(Collectors.toSet());
        // During an upgrade, an open tab brings what a gateway of 1.0.0 has sealed, which names no devices.
        return new LaunchTerms(
                json.getString("commandLine"),
                new ChannelRules(
                        blocked, json.getBoolean("microphone", false), json.getBoolean("multipleMonitors", false)));
    }

    JsonObject addTo(JsonObject json) {
        return addDevicesTo(json)
                .put("commandLine", commandLine)
                .put(
                        "blocked",
                        new JsonArray(
                                rules.blocked().stream().map(Transfer::name).toList()));
    }

    JsonObject addDevicesTo(JsonObject json) {
        return json.put("microphone", rules.microphone()).put("multipleMonitors", rules.multipleMonitors());
    }

    /** For the page, which explains a refusal that the gateway enforces. */
    JsonArray blockedWords() {
        return new JsonArray(rules.blocked().stream()
                .map(transfer -> transfer.name().substring("TRANSFER_".length()).toLowerCase(Locale.ROOT))
                .sorted()
                .toList());
    }

    LaunchTerms withoutCommandLine() {
        return new LaunchTerms("", rules);
    }
}
