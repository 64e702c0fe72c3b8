package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.SettingsChange;
import java.util.Map;
import java.util.Optional;

/**
 * One object in a plan.
 *
 * @param change what happens to it
 * @param request the request that does it, together with those of other objects; empty where there is none
 * @param followUp a request that cannot be part of the others, and is sent after them
 * @param place its location in a settings file; empty if it comes from none
 * @param lines where the file has its settings, by field of the API
 */
public record PlannedChange(
        SettingsChange change,
        Optional<Change> request,
        Optional<FollowUp> followUp,
        String place,
        Map<String, String> lines) {
    public PlannedChange {
        lines = Map.copyOf(lines);
    }

    /**
     * A request that is sent on its own.
     *
     * @param trial a request whose dry run checks the same before any other change is made
     */
    record FollowUp(Message request, Message trial) {
        FollowUp(Message request) {
            this(request, request);
        }
    }

    /** A change that does not come from a settings file. */
    PlannedChange(SettingsChange change, Optional<Change> request) {
        this(change, request, Optional.empty(), "", Map.of());
    }

    /** Whether anything is sent for it. */
    boolean isSent() {
        return request.isPresent() || followUp.isPresent();
    }
}
