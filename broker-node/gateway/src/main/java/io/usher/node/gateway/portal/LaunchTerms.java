package io.usher.node.gateway.portal;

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
 * @param blocked what must not pass between the browser and the host
 */
record LaunchTerms(String commandLine, Set<Transfer> blocked) {

    static LaunchTerms of(UserResource resource) {
        return new LaunchTerms(resource.getCommandLine(), Set.copyOf(resource.getBlockedTransfersList()));
    }

    static LaunchTerms read(JsonObject json) {
        return new LaunchTerms(
                json.getString("commandLine"),
                json.getJsonArray("blocked").stream()
                        .map(name -> Transfer.valueOf((String) name))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    JsonObject addTo(JsonObject json) {
        return json.put("commandLine", commandLine)
                .put(
                        "blocked",
                        new JsonArray(blocked.stream().map(Transfer::name).toList()));
    }

    /** For the page, which explains a refusal that the gateway enforces. */
    JsonArray blockedWords() {
        return new JsonArray(blocked.stream()
                .map(transfer -> transfer.name().substring("TRANSFER_".length()).toLowerCase(Locale.ROOT))
                .sorted()
                .toList());
    }

    LaunchTerms withoutCommandLine() {
        return new LaunchTerms("", blocked);
    }
}
