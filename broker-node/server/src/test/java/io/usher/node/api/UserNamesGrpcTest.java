package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import io.grpc.Status.Code;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.security.Role;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse.MessageCase;
import io.usher.proto.v1.DomainAlias;
import io.usher.proto.v1.FilterEffect;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListDecisionsRequest;
import io.usher.proto.v1.ListQueueEntriesRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.UpdateResourceRequest;
import io.usher.proto.v1.UpdateSiteRequest;
import io.usher.proto.v1.UserDomains;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One person is one user, however somebody spells the name. */
class UserNamesGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish().inDomain();

    @AfterEach
    void close() {
        api.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob ", "BOB", "b\u200bob", "CORP\\bob", "bob@corp.example", "\uff42ob"})
    void aRuleHoldsForEverySpelling(String name) {
        deny("Bob");

        assertThat(Errors.of(() -> assign(name)).code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(api.resources()
                        .listUserResources(ListUserResourcesRequest.newBuilder()
                                .setUser(name)
                                .build())
                        .getResourcesList())
                .isEmpty();
    }

    @Test
    void everySpellingFindsTheSessionAndWhatIsToldOfIt() {
        String session = assign("vera@corp.example").getAssignment().getSession();

        for (String name : List.of("vera", "CORP\\Vera", " vera@corp.example")) {
            assertThat(assign(name).getAssignment().getSession()).isEqualTo(session);
            assertThat(api.sessions()
                            .listSessions(ListSessionsRequest.newBuilder()
                                    .setUser(name)
                                    .build())
                            .getSessionsList())
                    .hasSize(1);
        }
        assertThat(api.decisions()
                        .listDecisions(ListDecisionsRequest.newBuilder()
                                .setUser("vera")
                                .build())
                        .getDecisionsList())
                .hasSize(4);
    }

    @Test
    void everySpellingHasOnePlaceInTheQueue() {
        api.lose("h1");
        wait("vera");
        wait("CORP\\vera ");

        assertThat(api.queue()
                        .listQueueEntries(ListQueueEntriesRequest.newBuilder()
                                .setUser("vera@corp.example")
                                .build())
                        .getQueueEntriesList())
                .hasSize(1);
    }

    @Test
    void aClientMayAskForItselfUnderEachOfItsNamesAndNoOther() {
        Identity vera = new Identity(List.of("oidc:vera@corp.example"), "Vera@corp.example", List.of(), List.of());
        api.actAs(new Caller(vera, Set.of(Role.CLIENT), "10.1.2.3"));

        assertThat(assign("vera").getAssignment().getSession()).isNotEmpty();
        assertThat(Errors.of(() -> assign("vera2")).code()).isEqualTo(Code.PERMISSION_DENIED);
    }

    @Test
    void aClientOfAnotherDomainIsSomebodyElse() {
        Identity guest = new Identity(List.of("oidc:vera@partner"), "vera@partner", List.of(), List.of());
        api.actAs(new Caller(guest, Set.of(Role.CLIENT), "10.1.2.3"));

        assertThat(Errors.of(() -> assign("vera")).code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(assign("PARTNER\\vera").getAssignment().getSession()).isNotEmpty();
    }

    @Test
    void anotherSettingReachesAgentsAndTheAuditAndLosesNoSession() {
        FakeAgent agent = new FakeAgent(api);
        assertThat(agent.register("h1").getUserNames().getDomainAliasesList())
                .extracting(DomainAlias::getAlias)
                .containsExactly("corp", "");
        assign("vera");
        DomainAlias corp = DomainAlias.newBuilder()
                .setAlias("CORP")
                .setDomain("corp.example")
                .build();

        update(
                Site.newBuilder().setUserDomains(UserDomains.USER_DOMAINS_KEEP).addDomainAliases(corp),
                "user_domains",
                "domain_aliases");

        assertThat(agent.last(MessageCase.USER_NAMES).getUserNames().getDomainAliasesList())
                .containsExactly(corp.toBuilder().setAlias("corp").build());
        assertThat(api.site()
                        .getSite(GetSiteRequest.getDefaultInstance())
                        .getSite()
                        .getUserDomains())
                .isEqualTo(UserDomains.USER_DOMAINS_KEEP);
        assertThat(AuditServiceGrpc.newBlockingStub(api.channel)
                        .listAuditEntries(ListAuditEntriesRequest.getDefaultInstance())
                        .toString())
                .contains("domainsKept", "corp.example");
        assertThat(api.sessions()
                        .listSessions(ListSessionsRequest.getDefaultInstance())
                        .getSessionsList())
                .hasSize(1);
    }

    @Test
    void aSiteWithoutADomainTakesThatOfTheFirstHostAndWarnsOfAProviderWithAnother() {
        try (ApiFixture fresh = new ApiFixture().furnish()) {
            for (String domain : List.of("Corp.Example", "partner.example")) {
                ConnectRequest.Builder message =
                        FakeAgent.registration("h" + domain.length(), "pools/office", "first").toBuilder();
                message.getRegisterBuilder()
                        .getTraitsBuilder()
                        .getAccountDomainBuilder()
                        .setName(domain);
                new FakeAgent(fresh).say(message.build());
            }
            fresh.broker.apply(new UpdateSiteConfig(
                    Optional.empty(),
                    List.of(new ConfigEntry("sign-in.oidc.domains", List.of("corp.test"), "")),
                    1,
                    List.of()));

            assertThat(fresh.site()
                            .getSite(GetSiteRequest.getDefaultInstance())
                            .getSite()
                            .getOwnDomain())
                    .isEqualTo("corp.example");
            assertThat(fresh.broker
                            .read(
                                    Freshness.STALE,
                                    Deadline.after(java.time.Duration.ofSeconds(5)),
                                    SecurityWarnings::of)
                            .toCompletableFuture()
                            .join()
                            .value())
                    .anyMatch(warning -> warning.text().contains("=corp.example,corp.test=corp.example'"));
        }
    }

    @Test
    void saysWhatIsWrongWithNamesAndDomains() {
        assertThat(complaint(Errors.of(() -> assign(" \u200b")))).contains("must contain visible characters");
        Errors dropped = Errors.of(() -> update(
                Site.newBuilder()
                        .addDomainAliases(DomainAlias.newBuilder().setAlias("a").setDomain("b")),
                "domain_aliases"));
        assertThat(dropped.fields()).containsExactly("site.domain_aliases");
        assertThat(complaint(dropped)).contains("must be empty while user_domains are dropped, found 1");
    }

    private static String complaint(Errors error) {
        return error.badRequest().orElseThrow().getFieldViolations(0).getDescription();
    }

    private void deny(String user) {
        api.resources()
                .updateResource(UpdateResourceRequest.newBuilder()
                        .setResource(Resource.newBuilder()
                                .setName("resources/desk")
                                .addFilterRules(FilterRule.newBuilder()
                                        .setRuleId("not-bob")
                                        .setEffect(FilterEffect.FILTER_EFFECT_DENY)
                                        .addCriteria(FilterRule.Criterion.newBuilder()
                                                .setKind(FilterRule.Criterion.Kind.KIND_USER)
                                                .addObjects(user))))
                        .setUpdateMask(FieldMask.newBuilder().addPaths("filter_rules"))
                        .build());
    }

    private void update(Site.Builder site, String... fields) {
        api.site()
                .updateSite(UpdateSiteRequest.newBuilder()
                        .setSite(site.setName("site"))
                        .setUpdateMask(FieldMask.newBuilder().addAllPaths(List.of(fields)))
                        .build());
    }

    private AssignSessionResponse assign(String user) {
        return api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setResource("resources/desk")
                        .build());
    }

    private void wait(String user) {
        AssignSessionResponse waiting = api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser(user)
                        .setResource("resources/desk")
                        .setMaxWait(Duration.newBuilder().setSeconds(60))
                        .build());
        assertThat(waiting.hasQueueEntry()).isTrue();
    }
}
