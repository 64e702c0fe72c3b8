package io.usher.node.api;

import io.grpc.BindableService;
import io.usher.node.api.acme.AcmeGrpc;
import io.usher.node.api.audit.AuditGrpc;
import io.usher.node.api.call.Calls;
import io.usher.node.api.gateway.GatewayGrpc;
import io.usher.node.api.report.UserGrpc;
import io.usher.node.api.security.HostIdentityGrpc;
import io.usher.node.api.siteconfig.SiteConfigGrpc;
import io.usher.node.api.watch.WatchStreams;
import java.util.ArrayList;
import java.util.List;

/** Lists the services of the API. */
public final class AllServices {

    private AllServices() {}

    /**
     * Returns all services, in any order.
     *
     * @param others services that need more than calls and watches
     */
    public static List<BindableService> of(
            Calls calls, WatchStreams watches, SiteConfigGrpc config, List<? extends BindableService> others) {
        List<BindableService> all = new ArrayList<>(others);
        all.add(new RoleGrpc(calls));
        all.add(new AuditGrpc(calls));
        all.add(new AcmeGrpc(calls));
        all.add(new GatewayGrpc(calls));
        all.add(new PoolGrpc(calls));
        all.add(new ScheduleGrpc(calls));
        all.add(new NotificationGrpc(calls));
        all.add(new HostGrpc(calls, watches));
        all.add(new HostIdentityGrpc(calls));
        all.add(new ResourceGrpc(calls));
        all.add(new FolderGrpc(calls));
        all.add(new ActionGrpc(calls));
        all.add(new BindingGrpc(calls));
        all.add(new ScalingGrpc(calls, watches));
        all.add(new UserGrpc(calls));
        all.add(new DecisionGrpc(calls));
        all.add(config);
        all.add(new SettingsGrpc(calls, config.updates()));
        return List.copyOf(all);
    }
}
