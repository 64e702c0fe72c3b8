package io.usher.node.api.mapping;

import io.usher.core.command.CreateResource;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ClientDevices;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Icon;
import io.usher.core.model.resource.LabelPolicy;
import io.usher.core.model.resource.PoolBlocks;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceLimit;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.resource.Route;
import io.usher.core.model.resource.Transfer;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.Resource.InheritedBlock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps published desktops and applications. */
public final class ResourceMapping {

    private static final EnumMapping<ResourceKind, io.usher.proto.v1.Resource.Kind> KINDS =
            EnumMapping.of(ResourceKind.class, io.usher.proto.v1.Resource.Kind.class, "KIND_");
    private static final EnumMapping<ResourceState, io.usher.proto.v1.Resource.State> STATES =
            EnumMapping.of(ResourceState.class, io.usher.proto.v1.Resource.State.class, "STATE_");
    private static final EnumMapping<Transfer, io.usher.proto.v1.Transfer> TRANSFERS =
            EnumMapping.of(Transfer.class, io.usher.proto.v1.Transfer.class, "TRANSFER_");
    /** Placeholder for the pools while the other fields are checked by the core's own record. */
    private static final List<PoolId> ANY_POOL = List.of(new PoolId("any"));

    /**
     * Longest command line that can be set. It is sent as the alternate shell of RDP's client info, which has 512 bytes
     * for it, two for each character and two for its end (MS-RDPBCGR, 2.2.1.11.1.1).
     */
    private static final int MAX_COMMAND_LINE = 255;

    private ResourceMapping() {}

    /** Reads the request; throws {@link InvalidFieldsException}. */
    public static CreateResource toCommand(CreateResourceRequest request) {
        FieldChecks checks = new FieldChecks().checkRequestId(request.getRequestId());
        Supplier<ResourceId> id = checks.check("resource_id", () -> new ResourceId(request.getResourceId()));
        Supplier<ResourceKind> kind = checks.check(
                "resource.kind", () -> KINDS.toCore(request.getResource().getKind()));
        Supplier<ResourceSettings> settings = settings(checks, request.getResource());
        checkCommandLine(checks, request.getResource());
        checkLength(checks, request.getResource());
        return checks.result(() -> new CreateResource(id.get(), kind.get(), settings.get()));
    }

    /** Reads the settings that administrators set on a resource whose kind has been checked. */
    public static Supplier<ResourceSettings> settings(FieldChecks checks, io.usher.proto.v1.Resource resource) {
        Supplier<ResourceState> state = checks.check("resource.state", () -> stateOf(resource.getState()));
        Supplier<String> displayName = checks.check(
                "resource.display_name",
                () -> texts(resource.getDisplayName(), "", "").displayName());
        Supplier<String> message = checks.check(
                "resource.maintenance_message",
                () -> texts("", resource.getMaintenanceMessage(), "").maintenanceMessage());
        Supplier<String> commandLine = checks.check(
                "resource.command_line",
                () -> texts("", "", resource.getCommandLine()).commandLine());
        Supplier<List<PoolId>> pools = checks.check("resource.pools", () -> pools(resource.getPoolsList()));
        Supplier<ResourceLimit> limit = LimitMapping.resourceLimit(checks, resource);
        Supplier<Optional<FolderId>> folder =
                checks.check("resource.folder", () -> Names.optional(resource.getFolder(), Names::folder));
        Supplier<Filter> filter =
                FilterMapping.filter(checks, "resource", resource.getFilterRulesList(), resource.getDefaultEffect());
        Supplier<List<Route>> routes = RouteMapping.routes(checks, "resource.routes", resource.getRoutesList());
        Supplier<LabelPolicy> labels = LabelMapping.policy(checks, resource);
        Supplier<Optional<Icon>> icon =
                checks.check("resource.icon", () -> Names.optional(resource.getIcon(), Icon::new));
        Supplier<List<Transfer>> blocked =
                transfers(checks, "resource.blocked_transfers", resource.getBlockedTransfersList());
        return () -> new ResourceSettings(
                displayName.get(),
                state.get(),
                message.get(),
                pools.get(),
                commandLine.get(),
                limit.get(),
                folder.get(),
                filter.get(),
                routes.get(),
                labels.get(),
                icon.get(),
                blocked.get(),
                new ClientDevices(resource.getMultipleMonitors(), resource.getMicrophone()));
    }

    static Supplier<List<Transfer>> transfers(
            FieldChecks checks, String field, List<io.usher.proto.v1.Transfer> given) {
        return checks.check(field, () -> given.stream().map(TRANSFERS::toCore).toList());
    }

    static List<io.usher.proto.v1.Transfer> toProto(List<Transfer> transfers) {
        return transfers.stream().map(TRANSFERS::toProto).toList();
    }

    /** Returns the icon; empty for none. */
    public static String icon(Resource resource) {
        return resource.settings().icon().map(Icon::value).orElse("");
    }

    /** Returns the state; the default is enabled. */
    static ResourceState stateOf(io.usher.proto.v1.Resource.State state) {
        return state == io.usher.proto.v1.Resource.State.STATE_UNSPECIFIED
                ? ResourceState.ENABLED
                : STATES.toCore(state);
    }

    static io.usher.proto.v1.Resource.Kind toProto(ResourceKind kind) {
        return KINDS.toProto(kind);
    }

    static io.usher.proto.v1.Resource.State toProto(ResourceState state) {
        return STATES.toProto(state);
    }

    /** An application has to start a program; a desktop needs none. */
    public static void checkCommandLine(FieldChecks checks, io.usher.proto.v1.Resource resource) {
        boolean empty = resource.getCommandLine().isEmpty();
        if (resource.getKind() == io.usher.proto.v1.Resource.Kind.KIND_APPLICATION && empty) {
            checks.violate("resource.command_line", "must not be empty for an application, found nothing");
        }
        if (resource.getKind() == io.usher.proto.v1.Resource.Kind.KIND_DESKTOP && !empty) {
            checks.violate("resource.command_line", "must be empty for a desktop, found text");
        }
    }

    /**
     * Refuses a command line that is too long for clients. Only for new values: an existing one, set by an earlier
     * release, stays.
     */
    public static void checkLength(FieldChecks checks, io.usher.proto.v1.Resource resource) {
        int length = resource.getCommandLine().length();
        if (length > MAX_COMMAND_LINE && length <= Pool.MAX_DESCRIPTION) {
            checks.violate(
                    "resource.command_line",
                    "must have at most " + MAX_COMMAND_LINE + " characters, found " + length
                            + ": RDP does not support more, and session hosts drop the connection; use a wrapper"
                            + " script");
        }
    }

    private static List<PoolId> pools(List<String> names) {
        List<PoolId> pools = names.stream().map(Names::pool).toList();
        return new ResourceSettings("", ResourceState.ENABLED, "", pools, "").pools();
    }

    private static ResourceSettings texts(String displayName, String message, String commandLine) {
        return new ResourceSettings(displayName, ResourceState.ENABLED, message, ANY_POOL, commandLine);
    }

    /** Returns the resource with the blocks that it has from others. */
    public static io.usher.proto.v1.Resource toProto(Resource resource, PoolBlocks blocks) {
        io.usher.proto.v1.Resource.Builder message = toProto(resource).toBuilder();
        blocks.inherited(resource)
                .forEach(block -> message.addInheritedBlocks(InheritedBlock.newBuilder()
                        .setTransfer(TRANSFERS.toProto(block.transfer()))
                        .setPool(Names.of(block.pool()))
                        .setSource(Names.of(block.source()))));
        return message.build();
    }

    public static io.usher.proto.v1.Resource toProto(Resource resource) {
        ResourceSettings settings = resource.settings();
        return io.usher.proto.v1.Resource.newBuilder()
                .setName(Names.of(resource.id()))
                .setKind(KINDS.toProto(resource.kind()))
                .setDisplayName(settings.displayName())
                .setState(STATES.toProto(settings.state()))
                .setMaintenanceMessage(settings.maintenanceMessage())
                .addAllPools(settings.pools().stream().map(Names::of).toList())
                .setCommandLine(settings.commandLine())
                .setConcurrentUserLimit(settings.limit().concurrentUserLimit())
                .setOverConcurrentUserLimit(
                        LimitMapping.toProto(settings.limit().overConcurrentUserLimit()))
                .setFolder(settings.folder().map(Names::of).orElse(""))
                .addAllFilterRules(FilterMapping.toProto(settings.filter()))
                .setDefaultEffect(FilterMapping.toProto(settings.filter().otherwise()))
                .addAllRoutes(RouteMapping.toProto(settings.routes()))
                .addAllRequiredLabels(LabelMapping.toProto(settings.labels().requiredLabels()))
                .addAllPreferredLabels(LabelMapping.toProto(settings.labels().preferredLabels()))
                .setPreferClientZone(settings.labels().preferClientZone())
                .setIcon(icon(resource))
                .addAllBlockedTransfers(toProto(settings.blockedTransfers()))
                .setMultipleMonitors(settings.devices().multipleMonitors())
                .setMicrophone(settings.devices().microphone())
                .setEtag(PoolMapping.etag(resource.changed()))
                .build();
    }
}
