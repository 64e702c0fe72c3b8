package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.FieldMask;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ConnectResponse.MessageCase;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import io.usher.proto.v1.FilterEffect;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.FilterRule.Criterion;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.UpdateResourceRequest;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a broker tells an agent about whose desktop a ticket is for. */
class TicketOwnerGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();
    private final FakeAgent agent = new FakeAgent(api);

    @AfterEach
    void close() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource({
        "guest, KIND_USER, bob, ''",
        "alexandra.long, KIND_USER, bob, ''",
        "alexandra, KIND_USER, bob, alexandra",
        "alexandra~10.1.2.3, KIND_USER, bob, alexandra",
        "alexandra, KIND_CLIENT_ADDRESS, 10.0.0.0/8, alexandra",
        "alexandra, KIND_USER, CORP\\Alexandra.Long, ''",
        "alexandra~x, KIND_USER, alexandra, ''",
        "alexandra, KIND_GROUP, guests, ''"
    })
    void acceptsATruncatedNameOnlyWhereItEvadesNoRule(String user, Criterion.Kind kind, String denied, String prefix) {
        use(SecuritySettings.newBuilder());
        deny(Criterion.newBuilder().setKind(kind).addObjects(denied));

        RedeemResult result = redeem(user);

        assertThat(result.getCheckOwner()).isTrue();
        assertThat(result.getOwnerPrefix()).isEqualTo(prefix);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.0/24, alexandra", "198.51.100.0/24, ''"})
    void acceptsATruncatedNameOnlyWhereNoSecondFactorIsNeeded(String exempt, String prefix) {
        use(SecuritySettings.newBuilder().setSecondFactorRequired(true).addSecondFactorExemptNetworks(exempt));

        assertThat(redeem("alexandra").getOwnerPrefix()).isEqualTo(prefix);
    }

    private void use(SecuritySettings.Builder settings) {
        api.site()
                .updateSecuritySettings(UpdateSecuritySettingsRequest.newBuilder()
                        .setSecuritySettings(settings)
                        .build());
    }

    private void deny(Criterion.Builder criterion) {
        FilterRule.Builder rule = FilterRule.newBuilder()
                .setRuleId("out")
                .setEffect(FilterEffect.FILTER_EFFECT_DENY)
                .addCriteria(criterion);
        api.resources()
                .updateResource(UpdateResourceRequest.newBuilder()
                        .setResource(
                                Resource.newBuilder().setName("resources/desk").addFilterRules(rule))
                        .setUpdateMask(FieldMask.newBuilder().addPaths("filter_rules"))
                        .build());
    }

    private RedeemResult redeem(String user) {
        agent.register("h1");
        Assignment assignment = api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setClientAddress("192.0.2.1")
                        .setResource("resources/desk")
                        .build())
                .getAssignment();
        agent.say(FakeAgent.redeem(1, assignment, "q1"));
        return agent.last(MessageCase.REDEEM_RESULT).getRedeemResult();
    }
}
