package io.usher.node.agent.launch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.usher.core.model.LogPosition;
import io.usher.core.model.resource.ResourceId;
import io.usher.proto.v1.ConnectRequest.FailedLaunch;
import io.usher.proto.v1.Launch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The messages between the agent and a session helper: one JSON object on each line. Unknown types and keys are
 * ignored, because a session outlives upgrades of the agent.
 */
final class HelperProtocol {
    /** Maximum number of resources per list in a report; brokers enforce the same limit. */
    static final int MAX_RESOURCES = 128;

    private static final int MAX_ERROR_LENGTH = 256;
    /** Longer than any session, and short enough for a timestamp. */
    private static final Duration MAX_LOCK_AGE = Duration.ofDays(3_650);

    private static final String RESOURCES = "resources/";
    /** Control characters and halves of surrogate pairs, which brokers refuse. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    private static final JsonMapper JSON = new JsonMapper();

    private HelperProtocol() {}

    /** Returns the request for a launch, which the helper carries out once for each id. */
    static String request(String id, Launch launch, boolean isQuiet) {
        ObjectNode request = JSON.createObjectNode().put("launch", id);
        if (isQuiet) {
            request.put("quiet", true);
        }
        switch (launch.getFailureCause()) {
            case LAUNCH_FAILURE_CAUSE_NOT_INSTALLED -> request.put("failureCause", "not-installed");
            case LAUNCH_FAILURE_CAUSE_OUTDATED_HOST -> request.put("failureCause", "outdated-host");
            case LAUNCH_FAILURE_CAUSE_UNSPECIFIED, UNRECOGNIZED -> {}
        }
        String resource = launch.getResource().substring(launch.getResource().indexOf('/') + 1);
        ObjectNode complete = switch (launch.getKind()) {
            case KIND_APPLICATION ->
                request.put("type", "application")
                        .put("resource", resource)
                        .put("name", launch.getDisplayName())
                        .put("command", launch.getCommandLine());
            case KIND_DESKTOP -> request.put("type", "desktop").put("resource", resource);
            case KIND_RAISE -> request.put("type", "raise").put("resource", resource);
            case KIND_NONE, KIND_UNSPECIFIED, UNRECOGNIZED -> request.put("type", "none");
        };
        return complete.toString();
    }

    /** Returns the request by which a session that has started nothing starts the desktop, or else ends. */
    static String noLaunch(boolean desktop) {
        return JSON.createObjectNode()
                .put("type", "no-launch")
                .put("desktop", desktop)
                .toString();
    }

    /**
     * Parses a line from a helper; empty for a message of another type.
     *
     * @throws IOException if the line is malformed. The message does not quote it
     */
    static Optional<HelperState> parse(byte[] line) throws IOException {
        try {
            JsonNode message = JSON.readTree(line);
            return message.path("type").asText().equals("state") ? Optional.of(state(message)) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("malformed message", e);
        }
    }

    private static HelperState state(JsonNode message) {
        if (!message.path("display").isInt()) {
            throw new IllegalArgumentException("the display is not a number");
        }
        return new HelperState(
                message.path("display").intValue(),
                Optional.ofNullable(message.path("handled").textValue()),
                resources(message.path("starting")),
                resources(message.path("running")),
                Optional.of(message.path("failure")).filter(JsonNode::isObject).map(HelperProtocol::failure),
                Optional.of(message.path("millisSinceLock"))
                        .filter(JsonNode::isIntegralNumber)
                        .map(millis -> Duration.ofMillis(Math.clamp(millis.longValue(), 0, MAX_LOCK_AGE.toMillis()))),
                message.path("crashed").booleanValue());
    }

    private static List<String> resources(JsonNode ids) {
        if (ids.size() > MAX_RESOURCES) {
            throw new IllegalArgumentException("more than " + MAX_RESOURCES + " resources");
        }
        List<String> names = new ArrayList<>();
        ids.forEach(id -> names.add(resource(id)));
        return List.copyOf(names);
    }

    private static String resource(JsonNode id) {
        return RESOURCES + new ResourceId(id.asText());
    }

    private static FailedLaunch failure(JsonNode failure) {
        FailedLaunch.Builder failed = FailedLaunch.newBuilder()
                .setFence(LogPosition.parse(failure.path("launch").asText()).toString())
                .setResource(resource(failure.path("resource")))
                .setError(errorLine(failure.path("error").asText("")));
        if (failure.path("exitCode").isInt()) {
            failed.setExitCode(failure.path("exitCode").intValue());
        }
        return failed.build();
    }

    private static String errorLine(String text) {
        String cut = text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
        return UNPRINTABLE.matcher(cut).replaceAll(" ").strip();
    }
}
