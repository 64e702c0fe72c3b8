package io.usher.node.cli.schema;

import com.google.common.base.CaseFormat;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.RoleGrantTable;
import io.usher.proto.v1.AddHostRequest;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.DeleteNotificationRuleRequest;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.RevokeRoleRequest;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.SetNotificationRuleRequest;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import java.util.List;
import java.util.function.Supplier;

/** Requests that change one object. All kinds of objects name the fields of theirs alike. */
public final class Changes {
    public static final FieldMask ALL = FieldMask.newBuilder().addPaths("*").build();

    private static final List<Supplier<ServiceDescriptor>> SERVICES = List.of(
            SiteServiceGrpc::getServiceDescriptor,
            SiteConfigServiceGrpc::getServiceDescriptor,
            SharedAddressServiceGrpc::getServiceDescriptor,
            FolderServiceGrpc::getServiceDescriptor,
            PoolServiceGrpc::getServiceDescriptor,
            ResourceServiceGrpc::getServiceDescriptor,
            ScheduleServiceGrpc::getServiceDescriptor,
            NotificationServiceGrpc::getServiceDescriptor,
            RoleServiceGrpc::getServiceDescriptor,
            HostServiceGrpc::getServiceDescriptor);

    private Changes() {}

    /** Returns the resource name of an object, or a stand-in for a grant. */
    public static String nameOf(Message object) {
        return object instanceof RoleGrant grant
                ? "roles/" + RoleGrantTable.word(grant.getRole()) + " " + grant.getIdentity()
                : (String) object.getField(object.getDescriptorForType().findFieldByName("name"));
    }

    /** Whether the API can make the object; a host with an agent registers itself. */
    public static boolean canCreate(Message object) {
        return !(object instanceof Host host) || !host.getAgentlessAddress().isEmpty();
    }

    /** Adds an agentless host, which the API does only in a call of its own. */
    public static Message add(Host host) {
        return AddHostRequest.newBuilder()
                .setHostId(Wording.id(host.getName()))
                .setHost(host)
                .build();
    }

    /** Makes an object under the name that it has. */
    public static Change create(Message object) {
        if (object instanceof RoleGrant || object instanceof NotificationRule) {
            return update(object, ALL);
        }
        String noun = noun(object);
        Message.Builder request = request("create_" + noun);
        set(request, noun + "_id", Wording.id(nameOf(object)));
        set(request, noun, object);
        return change("create_" + noun, request);
    }

    /** Changes some fields of an object. */
    public static Change update(Message object, FieldMask fields) {
        if (object instanceof RoleGrant grant) {
            return Change.newBuilder()
                    .setGrantRole(GrantRoleRequest.newBuilder()
                            .setIdentity(grant.getIdentity())
                            .setRole(grant.getRole()))
                    .build();
        }
        if (object instanceof NotificationRule rule) {
            return Change.newBuilder()
                    .setSetNotificationRule(
                            SetNotificationRuleRequest.newBuilder().setRule(rule))
                    .build();
        }
        String noun = noun(object);
        Message.Builder request = request("update_" + noun);
        set(request, noun, object);
        set(request, "update_mask", fields);
        return change("update_" + noun, request);
    }

    /** Removes an object. */
    public static Change delete(Message object) {
        if (object instanceof RoleGrant grant) {
            return Change.newBuilder()
                    .setRevokeRole(RevokeRoleRequest.newBuilder()
                            .setIdentity(grant.getIdentity())
                            .setRole(grant.getRole()))
                    .build();
        }
        if (object instanceof NotificationRule rule) {
            return Change.newBuilder()
                    .setDeleteNotificationRule(
                            DeleteNotificationRuleRequest.newBuilder().setName(rule.getName()))
                    .build();
        }
        Message.Builder request = request("delete_" + noun(object));
        set(request, "name", nameOf(object));
        return change("delete_" + noun(object), request);
    }

    /** The request of a change. */
    public static Message request(Change change) {
        return (Message) change.getAllFields().values().iterator().next();
    }

    /** Makes the call of a request, and returns the response. */
    public static Message send(Message request, BrokerClient broker) {
        return broker.call(method(request), request);
    }

    @SuppressWarnings("unchecked") // The type of the request has the name of the method.
    private static MethodDescriptor<Message, Message> method(Message request) {
        String name = request.getDescriptorForType().getName().replaceFirst("Request$", "");
        return (MethodDescriptor<Message, Message>) SERVICES.stream()
                .flatMap(service -> service.get().getMethods().stream())
                .filter(method -> name.equals(method.getBareMethodName()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no service has a method " + name));
    }

    private static String noun(Message object) {
        return CaseFormat.UPPER_CAMEL.to(
                CaseFormat.LOWER_UNDERSCORE, object.getDescriptorForType().getName());
    }

    private static Message.Builder request(String kind) {
        return Change.newBuilder().newBuilderForField(Change.getDescriptor().findFieldByName(kind));
    }

    private static Change change(String kind, Message.Builder request) {
        return Change.newBuilder()
                .setField(Change.getDescriptor().findFieldByName(kind), request.build())
                .build();
    }

    private static void set(Message.Builder request, String name, Object value) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
        if (field == null) {
            throw new IllegalStateException(request.getDescriptorForType().getName() + " has no field " + name);
        }
        request.setField(field, value);
    }
}
