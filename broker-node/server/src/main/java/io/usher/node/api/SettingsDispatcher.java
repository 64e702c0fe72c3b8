package io.usher.node.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.ImmediateObserver;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.siteconfig.PreparedUpdate;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.RevokeRoleRequest;
import io.usher.proto.v1.UpdateBrandingRequest;
import io.usher.proto.v1.UpdateBrandingResponse;
import io.usher.proto.v1.UpdateHostRequest;
import io.usher.proto.v1.UpdateHostResponse;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import io.usher.proto.v1.UpdateSecuritySettingsResponse;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteRequest;
import io.usher.proto.v1.UpdateSiteResponse;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Dispatches each change of a batch request to its service, so that the same rules apply as to a single call. */
final class SettingsDispatcher {

    private final Calls calls;
    private final Optional<PreparedUpdate> config;

    /**
     * Dispatches the changes of one request.
     *
     * @param calls made on a draft of the changes
     * @param config the change of the configuration, if the request has one
     */
    SettingsDispatcher(Calls calls, Optional<PreparedUpdate> config) {
        this.config = config;
        this.calls = calls;
    }

    /** Makes a change; returns why it is refused, if it is. */
    Optional<StatusRuntimeException> make(Change given) {
        Change change = alone(given);
        return switch (change.getRequestCase()) {
            case CREATE_POOL -> answer(change.getCreatePool(), new PoolGrpc(calls)::createPool);
            case UPDATE_POOL -> answer(change.getUpdatePool(), new PoolGrpc(calls)::updatePool);
            case DELETE_POOL -> answer(change.getDeletePool(), new PoolGrpc(calls)::deletePool);
            case CREATE_RESOURCE -> answer(change.getCreateResource(), new ResourceGrpc(calls)::createResource);
            case UPDATE_RESOURCE -> answer(change.getUpdateResource(), new ResourceGrpc(calls)::updateResource);
            case DELETE_RESOURCE -> answer(change.getDeleteResource(), new ResourceGrpc(calls)::deleteResource);
            case CREATE_FOLDER -> answer(change.getCreateFolder(), new FolderGrpc(calls)::createFolder);
            case UPDATE_FOLDER -> answer(change.getUpdateFolder(), new FolderGrpc(calls)::updateFolder);
            case DELETE_FOLDER -> answer(change.getDeleteFolder(), new FolderGrpc(calls)::deleteFolder);
            case CREATE_SCHEDULE -> answer(change.getCreateSchedule(), new ScheduleGrpc(calls)::createSchedule);
            case UPDATE_SCHEDULE -> answer(change.getUpdateSchedule(), new ScheduleGrpc(calls)::updateSchedule);
            case DELETE_SCHEDULE -> answer(change.getDeleteSchedule(), new ScheduleGrpc(calls)::deleteSchedule);
            case SET_NOTIFICATION_RULE ->
                answer(change.getSetNotificationRule(), new NotificationGrpc(calls)::setNotificationRule);
            case DELETE_NOTIFICATION_RULE ->
                answer(change.getDeleteNotificationRule(), new NotificationGrpc(calls)::deleteNotificationRule);
            case GRANT_ROLE -> answer(change.getGrantRole(), new RoleGrpc(calls)::grantRole);
            // Lockouts are checked for the whole batch, which may grant the role again.
            case REVOKE_ROLE ->
                answer(
                        change.getRevokeRole().toBuilder().setAllowLockout(true).build(),
                        new RoleGrpc(calls)::revokeRole);
            case UPDATE_SITE ->
                answer(
                        change.getUpdateSite(),
                        (UpdateSiteRequest request, StreamObserver<UpdateSiteResponse> observer) ->
                                SiteGrpc.update(calls, request, observer));
            case UPDATE_BRANDING -> answer(change.getUpdateBranding(), this::updateBranding);
            case UPDATE_SECURITY_SETTINGS -> answer(change.getUpdateSecuritySettings(), this::updateSecurity);
            case UPDATE_SITE_CONFIG -> answer(config.orElseThrow(), this::updateConfig);
            case UPDATE_HOST ->
                answer(
                        change.getUpdateHost(),
                        (UpdateHostRequest request, StreamObserver<UpdateHostResponse> observer) ->
                                HostGrpc.update(calls, request, observer));
            case REQUEST_NOT_SET ->
                Optional.of(StatusMapping.toStatus(
                        InvalidFieldsException.of("request", "must be one that this broker knows, found none")));
        };
    }

    private void updateBranding(UpdateBrandingRequest request, StreamObserver<UpdateBrandingResponse> observer) {
        SiteGrpc.changeBranding(calls, request, observer);
    }

    private void updateSecurity(
            UpdateSecuritySettingsRequest request, StreamObserver<UpdateSecuritySettingsResponse> observer) {
        SiteGrpc.changeSecurity(calls, request, observer);
    }

    private void updateConfig(PreparedUpdate update, StreamObserver<Committed> observer) {
        calls.answer(
                observer,
                call -> call.read(Freshness.LINEARIZABLE, BrokerView::config)
                        .thenCompose(found -> call.submit(update.command(found.value()), "")));
    }

    private static <Q, R> Optional<StatusRuntimeException> answer(Q request, BiConsumer<Q, StreamObserver<R>> service) {
        ImmediateObserver<R> observer = new ImmediateObserver<>();
        service.accept(request, observer);
        return observer.failure();
    }

    /** The change without an id of its own, and not as a dry run: all of them have these in common. */
    private static Change alone(Change change) {
        Optional<Message> request = request(change);
        if (request.isEmpty()) {
            return change;
        }
        Message.Builder alone = request.get().toBuilder();
        alone.clearField(alone.getDescriptorForType().findFieldByName("request_id"));
        alone.clearField(alone.getDescriptorForType().findFieldByName("validate_only"));
        return change.toBuilder()
                .setField(
                        Change.getDescriptor()
                                .findFieldByNumber(change.getRequestCase().getNumber()),
                        alone.build())
                .build();
    }

    private static Optional<Message> request(Change change) {
        return change.getAllFields().values().stream().map(Message.class::cast).findFirst();
    }

    /** Returns the full name of the call that makes the change alone; empty for one without a request. */
    static Optional<String> method(Change change) {
        return request(change).map(request -> {
            String name = request.getDescriptorForType().getName().replaceFirst("Request$", "");
            return request.getDescriptorForType().getFile().getServices().stream()
                    .filter(service -> service.findMethodByName(name) != null)
                    .map(service -> service.getFullName() + "/" + name)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("no service has a call " + name));
        });
    }

    /** Returns what the change is about, as text that differs from that of every other object. */
    static String object(Change change) {
        return request(change).map(SettingsDispatcher::object).orElse("nothing");
    }

    private static String object(Message request) {
        if (request instanceof UpdateSiteConfigRequest) {
            return "config";
        }
        if (request instanceof UpdateBrandingRequest) {
            return "branding";
        }
        if (request instanceof UpdateSecuritySettingsRequest) {
            return "securitySettings";
        }
        if (request instanceof GrantRoleRequest grant) {
            return "roles/" + grant.getRole() + " " + grant.getIdentity();
        }
        if (request instanceof RevokeRoleRequest revoke) {
            return "roles/" + revoke.getRole() + " " + revoke.getIdentity();
        }
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            if (field.getName().equals("name")) {
                return (String) request.getField(field);
            }
            if (field.getName().endsWith("_id") && !field.getName().equals("request_id")) {
                return field.getName().replaceFirst("_id$", "s/") + request.getField(field);
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                return object((Message) request.getField(field));
            }
        }
        throw new IllegalStateException(request.getDescriptorForType().getName() + " names no object");
    }
}
