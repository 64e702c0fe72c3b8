package io.usher.node.gateway.portal;

import static io.usher.proto.v1.ReadConsistency.READ_CONSISTENCY_STALE;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.usher.client.SiteClient;
import io.usher.node.files.RemoteApp;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListSessionsResponse;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.UserResource;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The desktops and applications that a person may use. Thread-safe. */
final class Catalog {
    private static final List<Session.State> RUNNING =
            List.of(Session.State.STATE_ACTIVE, Session.State.STATE_IDLE, Session.State.STATE_DISCONNECTED);

    private final SiteClient brokers;
    private final String gateway;

    /** @param gateway name of this gateway, for filtering rules */
    Catalog(SiteClient brokers, String gateway) {
        this.brokers = brokers;
        this.gateway = gateway;
    }

    String gateway() {
        return gateway;
    }

    /**
     * Returns a tile for each resource, and one more for each further session in which it runs. The broker need not ask
     * the others, since it has just done so for the visitor's sign-in.
     */
    Future<JsonObject> tiles(Exchange exchange, Visitor visitor) {
        ListSessionsRequest request = ListSessionsRequest.newBuilder()
                .setUser(visitor.user())
                .setConsistency(READ_CONSISTENCY_STALE)
                .build();
        Future<ListSessionsResponse> sessions =
                exchange.after(brokers.callAsync(SessionServiceGrpc.getListSessionsMethod(), request));
        return pages(
                        exchange,
                        request(exchange, visitor).setConsistency(READ_CONSISTENCY_STALE),
                        ImmutableList.builder())
                .compose(resources -> sessions.map(found -> {
                    JsonArray tiles = new JsonArray();
                    resources.forEach(
                            resource -> tiles(resource, found.getSessionsList()).forEach(tiles::add));
                    return JsonObject.of("tiles", tiles);
                }));
    }

    /** Returns one resource by its id. */
    Future<UserResource> resource(Exchange exchange, Visitor visitor, String id) {
        return one(exchange, request(exchange, visitor), id);
    }

    /** Returns the icon of a resource; a PNG as a data URL. */
    Future<String> icon(Exchange exchange, Visitor visitor, String id) {
        return one(exchange, request(exchange, visitor).setHashIcons(false), id).map(UserResource::getIcon);
    }

    private Future<UserResource> one(Exchange exchange, ListUserResourcesRequest.Builder request, String id) {
        return pages(exchange, request.setResource("resources/" + id), ImmutableList.builder())
                .map(resources -> resources.stream()
                        .findFirst()
                        .orElseThrow(() -> new PortalException(
                                404, GatewayReason.RESOURCE_NOT_FOUND, "expected a resource that is in the list")));
    }

    private ListUserResourcesRequest.Builder request(Exchange exchange, Visitor visitor) {
        return ListUserResourcesRequest.newBuilder()
                .setUser(visitor.user())
                .addAllGroups(visitor.signIn().getGroupsList())
                .setGroupsUnknown(visitor.signIn().getGroupsUnknown())
                .setClientOs(UserAgent.operatingSystem(exchange))
                .setClientAddress(exchange.client().getHostAddress())
                .setGateway(gateway)
                .setHashIcons(true);
    }

    private Future<List<UserResource>> pages(
            Exchange exchange, ListUserResourcesRequest.Builder request, ImmutableList.Builder<UserResource> found) {
        return exchange.after(brokers.callAsync(ResourceServiceGrpc.getListUserResourcesMethod(), request.build()))
                .compose(page -> {
                    found.addAll(page.getResourcesList());
                    return page.getNextPageToken().isEmpty()
                            ? Future.succeededFuture(found.build())
                            : pages(exchange, request.setPageToken(page.getNextPageToken()), found);
                });
    }

    /** The newest session comes first. A lost one never takes the place of the tile that starts a new one. */
    private static List<JsonObject> tiles(UserResource resource, List<Session> oldestFirst) {
        List<Session> sessions = Lists.reverse(oldestFirst).stream()
                .filter(session -> session.getRunningResourcesList().contains(resource.getResource()))
                .toList();
        List<JsonObject> tiles = new ArrayList<>();
        sessions.stream()
                .filter(session -> RUNNING.contains(session.getState()))
                .forEach(session -> tiles.add(tile(resource, session).put("earlier", !tiles.isEmpty())));
        if (tiles.isEmpty() || opensAnother(resource, sessions)) {
            JsonObject opener =
                    tiles.isEmpty() ? tile(resource) : tile(resource).put("another", true);
            tiles.add(resource.getWaiting() ? opener.put("waiting", true) : opener);
        }
        sessions.stream()
                .filter(session -> session.getState() == Session.State.STATE_LOST)
                .forEach(session -> tiles.add(tile(resource, session).put("lost", true)));
        return tiles;
    }

    /** Where a user may have several desktops, a request still returns to one that is disconnected. */
    private static boolean opensAnother(UserResource resource, List<Session> sessions) {
        return resource.getSeveralSessions()
                && resource.getKind() != Resource.Kind.KIND_APPLICATION
                && sessions.stream().noneMatch(session -> session.getState() == Session.State.STATE_DISCONNECTED);
    }

    private static JsonObject tile(UserResource resource, Session session) {
        return tile(resource).put("running", true).put("session", session.getName());
    }

    private static JsonObject tile(UserResource resource) {
        JsonObject tile = JsonObject.of(
                "id",
                id(resource),
                "name",
                name(resource),
                "kind",
                kind(resource),
                "icon",
                resource.getIconSha256().isEmpty()
                        ? resource.getIcon()
                        : IconRoute.address(id(resource), resource.getIconSha256()),
                "folders",
                new JsonArray(List.copyOf(resource.getFolderPathList())),
                "running",
                false);
        if (resource.getBlockedTransfersCount() > 0) {
            tile.put("browserOnly", true);
        }
        if (resource.getDeletesFiles()) {
            tile.put("deletesFiles", true);
        }
        if (isRemoteApp(resource)) {
            tile.put("fileOnly", true);
        }
        return resource.getState() == Resource.State.STATE_MAINTENANCE
                ? tile.put("maintenance", resource.getMaintenanceMessage())
                : tile;
    }

    /** A resource that blocks transfers has no .rdp file, so its program stays the alternate shell of a tab. */
    static boolean isRemoteApp(UserResource resource) {
        return resource.getBlockedTransfersCount() == 0
                && RemoteApp.of(resource.getCommandLine()).isPresent();
    }

    static String name(UserResource resource) {
        if (!resource.getDisplayName().isEmpty()) {
            return resource.getDisplayName();
        }
        // The first resource of a new site has this id, and no display name.
        return id(resource).equals("desktop") ? "Desktop" : id(resource);
    }

    static String kind(UserResource resource) {
        return resource.getKind() == Resource.Kind.KIND_APPLICATION ? "application" : "desktop";
    }

    /** Returns the id in the name {@code resources/{resource}}. */
    static String id(String resource) {
        return resource.substring(resource.indexOf('/') + 1);
    }

    private static String id(UserResource resource) {
        return id(resource.getResource());
    }
}
