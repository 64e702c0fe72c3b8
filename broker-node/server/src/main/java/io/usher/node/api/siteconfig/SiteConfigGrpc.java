package io.usher.node.api.siteconfig;

import io.grpc.stub.StreamObserver;
import io.usher.core.model.Identifier;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.configstore.Keyring;
import io.usher.node.factor.SiteKey;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.siteconfig.ConfigCatalog;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.proto.v1.GetSiteConfigRequest;
import io.usher.proto.v1.GetSiteConfigResponse;
import io.usher.proto.v1.InstallPortalCertificateRequest;
import io.usher.proto.v1.InstallPortalCertificateResponse;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.SiteConfigSection;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigTestResult;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.TestSiteConfigRequest;
import io.usher.proto.v1.TestSiteConfigResponse;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteConfigResponse;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Serves the gRPC service for the site's configuration. */
public final class SiteConfigGrpc extends SiteConfigServiceGrpc.SiteConfigServiceImplBase {
    private static final int MAX_USER = 256;

    private final Calls calls;
    private final ConfigCatalog catalog;
    private final ConfigStore store;
    private final ConfigHooks hooks;

    public SiteConfigGrpc(Calls calls, ConfigCatalog catalog, ConfigStore store, ConfigHooks hooks) {
        this.calls = calls;
        this.catalog = catalog;
        this.store = store;
        this.hooks = hooks;
    }

    /** Returns the way in which other services change the configuration. */
    public ConfigUpdates updates() {
        return new ConfigUpdates(catalog, store);
    }

    @Override
    public void getSiteConfig(GetSiteConfigRequest request, StreamObserver<GetSiteConfigResponse> observer) {
        calls.answer(
                observer,
                call -> call.read(request.getConsistency(), BrokerView::config)
                        .thenCompose(found -> describe(call, found)));
    }

    private CompletionStage<GetSiteConfigResponse> describe(Call call, ReadResult<SiteConfig> found) {
        SiteConfig config = found.value();
        return store.keyring(config.sealingKeys()).thenCombine(hooks.machines(call), (keyring, machines) -> {
            var response = GetSiteConfigResponse.newBuilder().setHeader(call.header(found));
            response.getConfigBuilder().setEtag(config.changed().toString());
            for (ConfigSection section : catalog.sections()) {
                SiteConfigSection.Builder shown = response.getConfigBuilder()
                        .addSectionsBuilder()
                        .setId(section.id())
                        .setTitle(section.title())
                        .setHelp(section.help())
                        .setHidden(section.isHidden())
                        .setTestable(hooks.test(section.id()).isPresent())
                        .setTestsUser(section.testsUser());
                section.keys().forEach(key -> shown.addSettings(setting(key, config, keyring)));
                machines.stream()
                        .filter(machine -> machine.getSection().equals(section.id()))
                        .forEach(shown::addMachines);
            }
            return response.build();
        });
    }

    private static SiteConfigSetting setting(ConfigKey<?> key, SiteConfig config, Keyring keyring) {
        SiteConfigSetting.Builder setting = SiteConfigSetting.newBuilder()
                .setKey(key.name())
                .setLabel(key.field().label())
                .setHelp(key.help())
                .setType(type(key.field().input()))
                .addAllChoices(key.field().choices())
                .setAdvanced(key.field().isAdvanced())
                .addAllDefaultValues(key.defaultTexts())
                .addAllExampleValues(key.exampleTexts())
                .setSecret(key.isSecret())
                .addAllBoundKeys(key.boundKeys());
        config.find(key.name()).ifPresent(entry -> {
            setting.setIsSet(true);
            if (!entry.isSecret()) {
                setting.addAllValues(entry.values());
            } else if (keyring.open(key, entry, config::values).isEmpty()) {
                setting.setError(keyring.problem(entry));
            }
        });
        return setting.build();
    }

    private static SiteConfigSetting.Type type(ConfigKey.Input input) {
        return switch (input) {
            case TEXT -> SiteConfigSetting.Type.TYPE_TEXT;
            case LIST -> SiteConfigSetting.Type.TYPE_LIST;
            case BOOLEAN -> SiteConfigSetting.Type.TYPE_BOOLEAN;
            case CHOICE -> SiteConfigSetting.Type.TYPE_CHOICE;
            case MULTILINE -> SiteConfigSetting.Type.TYPE_MULTILINE;
        };
    }

    @Override
    public void updateSiteConfig(UpdateSiteConfigRequest request, StreamObserver<UpdateSiteConfigResponse> observer) {
        calls.answer(request, observer, call -> updates().run(call, request));
    }

    @Override
    public void installPortalCertificate(
            InstallPortalCertificateRequest request, StreamObserver<InstallPortalCertificateResponse> observer) {
        calls.answer(request, observer, call -> new CertificateUpload(updates(), call, request).run());
    }

    @Override
    public void testSiteConfig(TestSiteConfigRequest request, StreamObserver<TestSiteConfigResponse> observer) {
        calls.answer(observer, call -> {
            ConfigSection section = testedSection(request);
            ConfigHooks.SectionTest test = hooks.test(section.id()).orElseThrow();
            return call.read(Freshness.LINEARIZABLE, BrokerView::config)
                    .thenCompose(found -> candidate(found.value(), section, request.getChangesList())
                            .thenCompose(values -> test.run(call, values, request.getUser()))
                            .thenApply(results -> outcome(call.header(found), results)));
        });
    }

    private ConfigSection testedSection(TestSiteConfigRequest request) {
        List<String> testable = catalog.sections().stream()
                .map(ConfigSection::id)
                .filter(id -> hooks.test(id).isPresent())
                .toList();
        if (!testable.contains(request.getSection())) {
            throw InvalidFieldsException.of("section", "must be one that has a test: " + String.join(", ", testable));
        }
        ConfigSection section = catalog.section(request.getSection()).orElseThrow();
        FieldChecks checks = new FieldChecks();
        ConfigDraft.checkShape(checks, section.keys(), request.getChangesList());
        checks.check("user", () -> Identifier.requireText("user", request.getUser(), MAX_USER));
        if (!request.getUser().isEmpty() && !section.testsUser()) {
            checks.violate("user", "must be empty, since the test of " + section.id() + " looks up no user");
        }
        return checks.result(() -> section);
    }

    private CompletionStage<ConfigValues> candidate(
            SiteConfig config, ConfigSection section, List<SiteConfigValue> changes) {
        return store.keyring(config.sealingKeys())
                .thenApply(keyring -> new ConfigDraft(config, keyring, SiteKey.create(), changes).toTest(section));
    }

    private static TestSiteConfigResponse outcome(ResponseHeader header, List<SiteConfigTestResult> results) {
        return TestSiteConfigResponse.newBuilder()
                .setHeader(header)
                .addAllResults(results.stream()
                        .sorted(Comparator.comparing(SiteConfigTestResult::getMachine))
                        .toList())
                .setFailed(results.stream()
                        .flatMap(result -> result.getStepsList().stream())
                        .anyMatch(SiteConfigTestResult.Step::getFailed))
                .build();
    }
}
