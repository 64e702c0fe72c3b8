package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.Role;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.node.wire.ConfigTexts;
import io.usher.proto.v1.GatewayConfigServiceGrpc;
import io.usher.proto.v1.GatewayTestJob;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigTestResult;
import io.usher.proto.v1.SyncGatewayConfigRequest;
import io.usher.proto.v1.SyncGatewayConfigResponse;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who gets the site's secrets and tests. */
class GatewayConfigGrpcTest {
    private static final String SECRET = "only for portals";
    private static final ConfigValues VALUES = ConfigValues.NONE
            .with(OidcSection.ISSUER, "https://login.example")
            .with(OidcSection.CLIENT_ID, "usher")
            .with(OidcSection.CLIENT_SECRET, SECRET);
    private static final GatewayTestJob TEST = GatewayTestJob.newBuilder()
            .setId("t1")
            .setSection("sign-in.oidc")
            .addAllValues(ConfigTexts.toProto(VALUES.texts()))
            .build();

    private final ApiFixture api = new ApiFixture().furnish();
    private final SyncGatewayConfigRequest.Builder request =
            SyncGatewayConfigRequest.newBuilder().setGateway("gateways/gw1").addSections("sign-in.oidc");

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void onlyAPortalGetsItsSecretsAndOthersLearnThatTheSectionIsSet() {
        assertThat(sync("gw1", Role.PORTAL, Role.ADMIN).getSectionsList()).isEmpty();
        save();

        for (var refused : List.of(sync("gw1", Role.GATEWAY), sync("gw1", Role.PORTAL, Role.ADMIN))) {
            assertThat(refused.getSections(0).getError()).contains("role");
            assertThat(refused.toString()).doesNotContain(SECRET);
            request.setEtag(refused.getEtag());
        }
        SyncGatewayConfigResponse granted = sync("gw1", Role.PORTAL);
        assertThat(new ConfigValues(ConfigTexts.fromProto(granted.getSections(0).getValuesList())))
                .isEqualTo(VALUES);
        request.setEtag(granted.getEtag());
        assertThat(sync("gw1", Role.PORTAL).getSectionsList()).isEmpty();
    }

    @Test
    void aTestGoesToItsPortalAndNoOtherAnswersForIt() {
        var results = run(Duration.ofMinutes(1));
        assertThat(sync("gw1", Role.GATEWAY).getTestsList()).isEmpty();
        assertThat(sync("gw1", Role.PORTAL).getTests(0).getValuesList()).isEqualTo(TEST.getValuesList());

        request.addOutcomesBuilder().setId(TEST.getId()).getResultBuilder().setUser("vera");
        assertThat(sync("gw2", Role.PORTAL).getTestsList()).isEmpty();
        assertThat(results).isNotDone();
        assertThat(sync("gw1", Role.PORTAL).getTestsList()).isEmpty();
        assertThat(results.join().toString()).contains("gateways/gw1", "vera");
    }

    @Test
    void aSilentGatewayFailsTheTestWhichIsThenForgotten() {
        assertThat(run(Duration.ofMillis(600)).join().toString()).contains("did not answer in time");
        assertThat(sync("gw1", Role.PORTAL).getTestsList()).isEmpty();
    }

    private CompletableFuture<List<SiteConfigTestResult>> run(Duration time) {
        return api.gatewayTests
                .run(api.calls.open(time), TEST, List.of("gateways/gw1"))
                .toCompletableFuture();
    }

    private void save() {
        api.actAs(Caller.local(Identity.ROOT, ""));
        SiteConfigServiceGrpc.newBlockingStub(api.channel)
                .updateSiteConfig(UpdateSiteConfigRequest.newBuilder()
                        .addAllChanges(ConfigTexts.toProto(VALUES.texts()))
                        .build());
    }

    private SyncGatewayConfigResponse sync(String name, Role... roles) {
        Identity identity = new Identity(List.of("cn:" + name, "ou:gateways"), name, List.of(), List.of());
        api.actAs(new Caller(identity, Set.of(roles), "127.0.0.1"));
        return GatewayConfigServiceGrpc.newBlockingStub(api.channel).syncGatewayConfig(request.build());
    }
}
