package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.usher.node.cli.PageReader;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.schema.Changes;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListFoldersRequest;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.ListNotificationRulesRequest;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListResourcesRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.ListSchedulesRequest;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteServiceGrpc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The objects that a site has at present. */
final class CurrentObjects {
    static final Branding NO_BRANDING =
            Branding.newBuilder().setName("branding").build();

    static final SecuritySettings NO_SECURITY =
            SecuritySettings.newBuilder().setName("securitySettings").build();

    private CurrentObjects() {}

    /** All objects of a kind by name, in the order in which the site tells them. */
    static Map<String, Message> of(SettingsKind kind, BrokerClient broker) {
        Map<String, Message> objects = new LinkedHashMap<>();
        list(kind, broker).forEach(object -> objects.put(Changes.nameOf(object), object));
        return objects;
    }

    private static List<? extends Message> list(SettingsKind kind, BrokerClient broker) {
        PageReader pages = new PageReader();
        return switch (kind) {
            case SITE ->
                List.of(broker.call(SiteServiceGrpc.getGetSiteMethod(), GetSiteRequest.getDefaultInstance())
                        .getSite());
            case SECURITY ->
                List.of(broker.call(
                                SiteServiceGrpc.getGetSecuritySettingsMethod(),
                                GetSecuritySettingsRequest.getDefaultInstance())
                        .getSecuritySettings());
            case BRANDING ->
                List.of(broker.call(SiteServiceGrpc.getGetBrandingMethod(), GetBrandingRequest.getDefaultInstance())
                        .getBranding());
            case FOLDERS ->
                pages.read(broker, FolderServiceGrpc.getListFoldersMethod(), ListFoldersRequest.getDefaultInstance())
                        .getFoldersList();
            case POOLS ->
                pages.read(broker, PoolServiceGrpc.getListPoolsMethod(), ListPoolsRequest.getDefaultInstance())
                        .getPoolsList();
            case RESOURCES ->
                pages.read(
                                broker,
                                ResourceServiceGrpc.getListResourcesMethod(),
                                ListResourcesRequest.getDefaultInstance())
                        .getResourcesList();
            case SCHEDULES ->
                pages.read(
                                broker,
                                ScheduleServiceGrpc.getListSchedulesMethod(),
                                ListSchedulesRequest.getDefaultInstance())
                        .getSchedulesList();
            case NOTIFICATIONS ->
                pages.read(
                                broker,
                                NotificationServiceGrpc.getListNotificationRulesMethod(),
                                ListNotificationRulesRequest.getDefaultInstance())
                        .getRulesList();
            case ROLES ->
                pages.read(
                                broker,
                                RoleServiceGrpc.getListRoleGrantsMethod(),
                                ListRoleGrantsRequest.getDefaultInstance())
                        .getGrantsList();
            case HOSTS ->
                pages.read(broker, HostServiceGrpc.getListHostsMethod(), ListHostsRequest.getDefaultInstance())
                        .getHostsList();
        };
    }
}
