package io.usher.it.traffic;

import com.google.protobuf.Message;
import com.google.protobuf.util.Durations;
import io.usher.it.client.CallOutcome;
import io.usher.it.client.CallingClient;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.ListHostsRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSiteRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Creates the pool and the resources that a workload needs. */
public final class Farm {

    /** Id of the pool that all hosts belong to. */
    public static final String POOL = "office";
    /** Id of the published desktop. */
    public static final String DESKTOP = "desktop";
    /** Id of the published application. */
    public static final String EDITOR = "editor";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private Farm() {}

    /**
     * Publishes a desktop and an application from one pool, with one session for each user.
     *
     * @return the revision from which on they exist
     */
    public static long setUp(CallingClient client, Pool.Builder pool) {
        return setUp(client, POOL, pool);
    }

    /** The same for a pool with another id. */
    public static long setUp(CallingClient client, String poolId, Pool.Builder pool) {
        must(client.call(
                PoolServiceGrpc.getCreatePoolMethod(),
                CreatePoolRequest.newBuilder()
                        .setPoolId(poolId)
                        .setPool(pool)
                        .setRequestId(newRequestId())
                        .build(),
                LIMIT));
        must(client.call(
                ResourceServiceGrpc.getCreateResourceMethod(),
                publish(DESKTOP, poolId, Resource.newBuilder().setKind(Resource.Kind.KIND_DESKTOP)),
                LIMIT));
        return must(client.call(
                        ResourceServiceGrpc.getCreateResourceMethod(),
                        publish(
                                EDITOR,
                                poolId,
                                Resource.newBuilder()
                                        .setKind(Resource.Kind.KIND_APPLICATION)
                                        .setCommandLine("editor")),
                        LIMIT))
                .getHeader()
                .getRevision();
    }

    /** Sets the time until a silent host is declared lost. */
    public static void setLeases(CallingClient client, Duration hostLease, Duration lostAfter) {
        must(client.call(
                SiteServiceGrpc.getUpdateSiteMethod(),
                UpdateSiteRequest.newBuilder()
                        .setSite(Site.newBuilder()
                                .setName("site")
                                .setHostLease(Durations.fromMillis(hostLease.toMillis()))
                                .setLostAfter(Durations.fromMillis(lostAfter.toMillis())))
                        .setRequestId(newRequestId())
                        .build(),
                LIMIT));
    }

    /** Returns how many hosts have registered and reported their load. */
    public static int hostsUp(CallingClient client) {
        return (int) hosts(client).stream().filter(Farm::isUp).count();
    }

    /** Whether a host has registered and reported its load. */
    public static boolean isUp(Host host) {
        return host.getState() == Host.State.STATE_UP && host.getLoad().getMemoryTotalBytes() > 0;
    }

    /** Returns the first thousand hosts. */
    public static List<Host> hosts(CallingClient client) {
        return must(client.call(
                        HostServiceGrpc.getListHostsMethod(),
                        ListHostsRequest.newBuilder().setPageSize(1000).build(),
                        LIMIT))
                .getHostsList();
    }

    /** Returns a new request id. */
    public static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    /** Returns the answer; throws if there is none. */
    public static <A extends Message> A must(CallOutcome<A> outcome) {
        if (outcome instanceof CallOutcome.Answered<A> answered) {
            return answered.answer();
        }
        throw new IllegalStateException("expected an answer, found " + outcome);
    }

    /** Returns the request that publishes a resource from a pool. */
    public static CreateResourceRequest publish(String id, String poolId, Resource.Builder resource) {
        return CreateResourceRequest.newBuilder()
                .setResourceId(id)
                .setResource(resource.addPools("pools/" + poolId))
                .setRequestId(newRequestId())
                .build();
    }
}
