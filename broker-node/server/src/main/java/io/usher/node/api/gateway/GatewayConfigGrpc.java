package io.usher.node.api.gateway;

import com.google.common.hash.Hashing;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.gateway.GatewayId;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.siteconfig.ConfigHooks;
import io.usher.node.api.siteconfig.MachineAccess;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.configstore.SecretUnavailableException;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.AgentlessSection;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.node.siteconfig.section.SiteSections;
import io.usher.node.siteconfig.section.WindowsSection;
import io.usher.node.wire.CallFailures;
import io.usher.node.wire.ConfigTexts;
import io.usher.proto.v1.GatewayConfigServiceGrpc;
import io.usher.proto.v1.GatewayTestJob;
import io.usher.proto.v1.SiteConfigTestResult;
import io.usher.proto.v1.SyncGatewayConfigRequest;
import io.usher.proto.v1.SyncGatewayConfigResponse;
import io.usher.proto.v1.SyncGatewayConfigResponse.Section;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Serves the site's configuration to gateways, and has them run its tests. */
public final class GatewayConfigGrpc extends GatewayConfigServiceGrpc.GatewayConfigServiceImplBase {
    private static final List<ConfigSection> TESTED =
            List.of(new DirectorySection(), new OidcSection(), new WindowsSection(), new AgentlessSection());

    private final Calls calls;
    private final ConfigStore store;
    private final GatewayTests tests;

    /** The sections that a caller may have, and why it may not have the others. */
    private record Access(List<String> sections, String refusal) {

        /** A refusal does not fail the call: such a gateway has to keep working as long as nothing is set. */
        static Access of(Caller caller) {
            try {
                return new Access(
                        MachineAccess.sections(SiteSections.CATALOG, caller).stream()
                                .map(ConfigSection::id)
                                .toList(),
                        "it lacks the role portal or gateway; see 'usher role list'");
            } catch (ApiException e) {
                return new Access(List.of(), "it needs a certificate without the roles admin, operator and auditor");
            }
        }
    }

    public GatewayConfigGrpc(Calls calls, ConfigStore store, GatewayTests tests) {
        this.calls = calls;
        this.store = store;
        this.tests = tests;
    }

    /** Asks hosts about a user whom a test has found. */
    public interface HostTest {
        CompletionStage<List<SiteConfigTestResult>> run(Call call, String user);
    }

    /** Registers the gateways' tests, overrides and failures. */
    public GatewayConfigGrpc addTo(ConfigHooks hooks, HostTest hosts) {
        hooks.addMachines(
                call -> call.read(Freshness.STALE, GatewaySections::exceptions).thenApply(ReadResult::value));
        for (ConfigSection section : TESTED) {
            hooks.addTest(
                    section.id(),
                    (call, values, user) ->
                            test(call, section, values, user).thenCompose(results -> withHosts(call, results, hosts)));
        }
        return this;
    }

    private static CompletionStage<List<SiteConfigTestResult>> withHosts(
            Call call, List<SiteConfigTestResult> results, HostTest hosts) {
        return results.stream()
                .map(SiteConfigTestResult::getUser)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .map(found -> hosts.run(call, found))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                .thenApply(
                        more -> Stream.concat(results.stream(), more.stream()).toList());
    }

    private CompletionStage<List<SiteConfigTestResult>> test(
            Call call, ConfigSection section, ConfigValues values, String user) {
        GatewayTestJob test = GatewayTestJob.newBuilder()
                .setId(UUID.randomUUID().toString())
                .setSection(section.id())
                .addAllValues(ConfigTexts.toProto(values.texts()))
                .setUser(user)
                .build();
        return call.read(Freshness.STALE, view -> GatewaySections.followers(view, section))
                .thenCompose(gateways -> gateways.value().isEmpty()
                        ? CompletableFuture.completedFuture(List.of())
                        : tests.run(call, test, gateways.value()));
    }

    @Override
    public void syncGatewayConfig(
            SyncGatewayConfigRequest request, StreamObserver<SyncGatewayConfigResponse> observer) {
        calls.answer(observer, call -> {
            Caller caller = Caller.current();
            Access access = Access.of(caller);
            GatewayId id = new FieldChecks()
                    .required("gateway", () -> GatewayMapping.id(request.getGateway(), caller.identity()));
            return call.read(Freshness.LINEARIZABLE, view -> GatewaySections.configFor(view, id))
                    .thenCompose(found -> sections(found.value(), request, access)
                            .thenApply(response -> response.setHeader(call.header(found))))
                    .thenCombine(tests.exchange(call, Names.of(id), request.getOutcomesList()), (response, pending) -> {
                        pending.stream()
                                .filter(test -> access.sections().contains(test.getSection()))
                                .forEach(response::addTests);
                        return response.build();
                    });
        });
    }

    private CompletionStage<SyncGatewayConfigResponse.Builder> sections(
            SiteConfig config, SyncGatewayConfigRequest request, Access access) {
        var all = CompletableFuture.completedFuture(SyncGatewayConfigResponse.newBuilder());
        for (ConfigSection section : SiteSections.CATALOG.sections()) {
            if (request.getSectionsList().contains(section.id()) && GatewaySections.isSet(config, section)) {
                all = all.thenCombine(open(config, section, access), (response, one) -> response.addSections(one));
            }
        }
        return all.thenApply(response -> {
            // Not the log position: what a gateway gets also depends on its roles and on this broker's keys.
            String etag =
                    Hashing.sha256().hashBytes(response.build().toByteArray()).toString();
            return (etag.equals(request.getEtag()) ? response.clearSections() : response).setEtag(etag);
        });
    }

    private CompletionStage<Section.Builder> open(SiteConfig config, ConfigSection section, Access access) {
        Section.Builder opened = Section.newBuilder().setId(section.id());
        if (!access.sections().contains(section.id())) {
            return CompletableFuture.completedFuture(opened.setError(access.refusal()));
        }
        return store.open(config, section)
                .thenApply(values -> opened.addAllValues(ConfigTexts.toProto(values.texts())))
                .exceptionallyCompose(failure -> CallFailures.unwrap(failure) instanceof SecretUnavailableException e
                        ? CompletableFuture.completedFuture(opened.setError(String.valueOf(e.getMessage())))
                        : CompletableFuture.failedFuture(failure));
    }
}
