package io.usher.node.api.application;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Icon;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.application.TemplateCatalog.CatalogKey;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.LabelMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.wire.ApplicationLists;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.CheckApplicationRequest;
import io.usher.proto.v1.CheckApplicationResponse;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.GetApplicationIconRequest;
import io.usher.proto.v1.GetApplicationIconResponse;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells administrators which applications hosts have. Nothing is written to the log. */
public final class ApplicationGrpc extends ApplicationServiceGrpc.ApplicationServiceImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationGrpc.class);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration ICON_TIMEOUT = Duration.ofSeconds(4);
    /** Short, since a check accompanies a change that does not depend on it. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);

    private static final String INVALID_ID =
            "must have 1 to " + ApplicationLists.MAX_NAME_LENGTH + " characters, and no control characters";

    private final Calls calls;
    private final Supplier<List<BrokerAgents>> brokers;
    private final TemplateCatalogs catalogs;

    /** The hosts of some pools, the templates that answer for some of them, and the pools that do not exist. */
    private record PoolHosts(List<Host> found, Map<HostId, TemplateCatalog> standIns, List<PoolId> unknownPools) {
        List<Host> require() {
            if (!unknownPools.isEmpty()) {
                throw ApiException.of(Refusal.of(RefusalReason.POOL_NOT_FOUND, "pool", unknownPools.get(0)));
            }
            return found;
        }
    }

    /** @param template answers in place of the host; empty if the host answers itself */
    private record IconSource(Optional<CatalogKey> template) {}

    /** Creates the service; {@code brokers} supplies all brokers of the site at present, including this one. */
    public ApplicationGrpc(Calls calls, Supplier<List<BrokerAgents>> brokers, TemplateCatalogs catalogs) {
        this.calls = calls;
        this.brokers = brokers;
        this.catalogs = catalogs;
    }

    @Override
    public void listInstalledApplications(
            ListInstalledApplicationsRequest request, StreamObserver<ListInstalledApplicationsResponse> observer) {
        calls.answer(observer, call -> {
            PoolId pool = new FieldChecks().required("pool", () -> Names.pool(request.getPool()));
            return hostsOf(call, List.of(pool))
                    .thenComposeAsync(hosts -> new PoolCatalog(survey(hosts.value()))
                            .list(hosts.value().require(), within(call, LIST_TIMEOUT))
                            .thenApply(response ->
                                    response.setHeader(call.header(hosts)).build()));
        });
    }

    @Override
    public void getApplicationIcon(
            GetApplicationIconRequest request, StreamObserver<GetApplicationIconResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = new FieldChecks();
            if (!ApplicationLists.isId(request.getApplication())) {
                checks.violate("application", INVALID_ID);
            }
            HostId host = checks.required("host", () -> Names.host(request.getHost()));
            return call.read(
                            Freshness.LINEARIZABLE,
                            view -> view.host(host)
                                    .map(found -> new IconSource(TemplateCatalogs.standInFor(view, found))))
                    .thenCompose(found -> found.value()
                            .orElseThrow(() -> ApiException.of(Refusal.of(RefusalReason.HOST_NOT_FOUND, "host", host)))
                            .template()
                            .map(template -> storedIcon(template, request.getApplication()))
                            .orElseGet(() -> icon(host, request.getApplication(), within(call, ICON_TIMEOUT)))
                            .thenApply(png -> GetApplicationIconResponse.newBuilder()
                                    .setHeader(call.header(found))
                                    .setIcon(png.isEmpty() ? "" : dataUrl(host, png))
                                    .build()));
        });
    }

    private CompletionStage<ByteString> storedIcon(CatalogKey key, String application) {
        return catalogs.whole(key.pool(), key.template(), 0)
                .thenApply(stored -> stored.map(catalog -> catalog.getIconsOrDefault(application, ByteString.EMPTY))
                        .orElse(ByteString.EMPTY));
    }

    private CompletionStage<ByteString> icon(HostId host, String application, Deadline deadline) {
        return new HostSurvey(brokers.get())
                .ask(
                        host,
                        ApplicationQuestion.newBuilder().setIconOf(application).build(),
                        deadline)
                .thenApply(answer -> answer.map(ApplicationAnswer::getIcon)
                        .orElseThrow(() -> ApiException.of(
                                ErrorReason.ERROR_REASON_AGENT_UNAVAILABLE,
                                new Detail("asked", "host " + host),
                                new Detail("detail", "its agent did not answer"))));
    }

    private static String dataUrl(HostId host, ByteString png) {
        try {
            return new Icon("data:image/png;base64," + Base64.getEncoder().encodeToString(png.toByteArray())).value();
        } catch (IllegalArgumentException e) {
            LOG.warn("host {} sent an invalid icon: {}", host, e.getMessage());
            return "";
        }
    }

    @Override
    public void checkApplication(CheckApplicationRequest request, StreamObserver<CheckApplicationResponse> observer) {
        calls.answer(observer, call -> {
            FieldChecks checks = checked(request);
            Supplier<List<Label>> labels =
                    checks.check("required_labels", () -> LabelMapping.read(request.getRequiredLabelsList()));
            List<PoolId> pools = checks.required(
                    "pools",
                    () -> request.getPoolsList().stream()
                            .map(Names::pool)
                            .distinct()
                            .toList());
            ApplicationCheck check = new ApplicationCheck(
                    CommandProgram.of(request.getCommandLine()).orElse(""), request.getApplication());
            return hostsOf(call, pools).thenComposeAsync(hosts -> {
                List<Host> eligible = hosts.value().require().stream()
                        .filter(host -> host.settings().labels().containsAll(labels.get()))
                        .toList();
                return check.run(survey(hosts.value()), eligible, within(call, CHECK_TIMEOUT))
                        .thenApply(response ->
                                response.setHeader(call.header(hosts)).build());
            });
        });
    }

    private static FieldChecks checked(CheckApplicationRequest request) {
        FieldChecks checks = new FieldChecks();
        if (request.getPoolsCount() == 0 || request.getPoolsCount() > ResourceSettings.MAX_POOLS) {
            checks.violate("pools", "must name 1 to " + ResourceSettings.MAX_POOLS + " pools");
        }
        if (request.getCommandLine().isEmpty() || request.getCommandLine().length() > Pool.MAX_DESCRIPTION) {
            checks.violate("command_line", "must have 1 to " + Pool.MAX_DESCRIPTION + " characters");
        }
        if (!request.getApplication().isEmpty() && !ApplicationLists.isId(request.getApplication())) {
            checks.violate("application", INVALID_ID);
        }
        return checks;
    }

    private CompletionStage<ReadResult<PoolHosts>> hostsOf(Call call, List<PoolId> pools) {
        return call.read(Freshness.LINEARIZABLE, view -> {
            List<Host> hosts =
                    pools.stream().flatMap(pool -> view.hostsOf(pool).stream()).toList();
            Map<HostId, TemplateCatalog> standIns = new HashMap<>();
            hosts.forEach(host -> TemplateCatalogs.standInFor(view, host)
                    .flatMap(catalogs::find)
                    .ifPresent(catalog -> standIns.put(host.id(), catalog)));
            return new PoolHosts(
                    hosts,
                    standIns,
                    pools.stream().filter(pool -> view.pool(pool).isEmpty()).toList());
        });
    }

    private HostSurvey survey(PoolHosts hosts) {
        return new HostSurvey(brokers.get(), hosts.standIns());
    }

    private static Deadline within(Call call, Duration timeout) {
        return call.deadline().remaining().compareTo(timeout) < 0 ? call.deadline() : Deadline.after(timeout);
    }
}
