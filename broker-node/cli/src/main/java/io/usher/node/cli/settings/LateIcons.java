package io.usher.node.cli.settings;

import com.google.protobuf.FieldMask;
import io.usher.node.cli.settings.PlannedChange.FollowUp;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.UpdateResourceRequest;
import java.util.List;
import java.util.Optional;

/**
 * Fits a plan into one request by taking its icons out. About 45 large ones fill a request, and nothing depends on an
 * icon, so they follow separately while all other changes stay atomic.
 */
final class LateIcons {

    private static final String ICON = "icon";

    private LateIcons() {}

    /** The same plan if it fits, and otherwise one in which the icons are follow-ups. */
    static List<PlannedChange> whereNeeded(List<PlannedChange> plan) {
        return ChangeRun.size(plan) <= ChangeRun.MAX_BYTES
                ? plan
                : plan.stream().map(LateIcons::withLateIcon).toList();
    }

    private static PlannedChange withLateIcon(PlannedChange step) {
        Change.Builder request = step.request().orElse(Change.getDefaultInstance()).toBuilder();
        if (!request.hasCreateResource() && !request.hasUpdateResource()) {
            return step;
        }
        boolean isNew = request.hasCreateResource();
        Resource.Builder resource = isNew
                ? request.getCreateResourceBuilder().getResourceBuilder()
                : request.getUpdateResourceBuilder().getResourceBuilder();
        String icon = resource.getIcon();
        if (icon.isEmpty()) {
            return step;
        }
        resource.clearIcon();
        List<String> others = step.change().getFieldsList().stream()
                .filter(field -> !field.equals(ICON))
                .toList();
        if (!isNew) {
            request.getUpdateResourceBuilder()
                    .setUpdateMask(FieldMask.newBuilder().addAllPaths(others));
        }
        UpdateResourceRequest late = update(resource.getName(), icon);
        // The update of a resource that does not exist yet would not get as far as the check of its icon.
        FollowUp followUp =
                new FollowUp(late, isNew ? step.request().orElseThrow().getCreateResource() : late);
        boolean isChanged = isNew || step.change().getFieldsList().contains(ICON);
        return new PlannedChange(
                step.change(),
                isNew || !others.isEmpty() ? Optional.of(request.build()) : Optional.empty(),
                isChanged ? Optional.of(followUp) : Optional.empty(),
                step.place(),
                step.lines());
    }

    private static UpdateResourceRequest update(String name, String icon) {
        return UpdateResourceRequest.newBuilder()
                .setResource(Resource.newBuilder().setName(name).setIcon(icon))
                .setUpdateMask(FieldMask.newBuilder().addPaths(ICON))
                .build();
    }
}
