package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.usher.core.command.CreateSignIn;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.api.signin.RemovedMethods;
import io.usher.node.configstore.ConfiguredMethods;
import io.usher.node.notice.SignInServerAlert;
import io.usher.node.replication.Freshness;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteConfigResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a change of the sign-in methods does to those who are signed in, and whom it tells. */
class RemovedMethodsTest {
    private static final String SERVERS = "sign-in.directory.servers";

    private final ApiFixture api = new ApiFixture().furnish();
    private final SiteConfigServiceGrpc.SiteConfigServiceBlockingStub service =
            SiteConfigServiceGrpc.newBlockingStub(api.channel);
    private final List<String> sent = new ArrayList<>();
    private final SignInServerAlert alert =
            new SignInServerAlert(new NotificationMessages(new SiteId("bremen"), new BrokerId("b1")), message -> {
                sent.add(message.text());
                return Optional.empty();
            });

    @BeforeEach
    void signInWithEachMethod() {
        change(
                SERVERS + "=ldap://dc1,ldaps://dc2",
                "sign-in.directory.base=dc=corp",
                "sign-in.directory.bind-as={user}@corp",
                "sign-in.oidc.issuer=https://login.example",
                "sign-in.oidc.client-id=usher",
                "sign-in.host-accounts=true");
        List.of(SignInMethod.HOST_ACCOUNT, SignInMethod.DIRECTORY, SignInMethod.OPENID_CONNECT)
                .forEach(method -> api.broker.apply(signIn(method.name(), method)));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sign-in.directory.servers=ldaps://dc3,ldaps://DC1:636/ |
            sign-in.directory.base=dc=other                        |
            sign-in.oidc.scopes=profile,groups                     |
            sign-in.directory.servers=ldaps://dc3                  | DIRECTORY
            sign-in.oidc.issuer=https://other.example              | OPENID_CONNECT
            sign-in.oidc.client-id=other                           | OPENID_CONNECT
            sign-in.host-accounts=                                 | HOST_ACCOUNT
            """)
    void onlyTheSignInsOfAMethodThatIsGoneEnd(String change, @Nullable SignInMethod ended) {
        int count = ended == null ? 0 : 1;

        UpdateSiteConfigResponse trial =
                service.updateSiteConfig(request(change).setValidateOnly(true).build());
        assertThat(trial.getEndedSignIns()).isEqualTo(count);
        assertThat(trial.getWarningsList()).hasSize(count).allMatch(text -> text.contains("ends 1 sign-in with"));
        assertThat(methods()).hasSize(3);

        change(change);
        assertThat(methods()).hasSize(3 - count).noneMatch(method -> method == ended);
    }

    /** The second round is what applying the same files again with --prune asks for. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removingTheLastMethodTurnsNoHostAccountsOn(boolean isBatch) {
        change("sign-in.host-accounts=");
        String[] everything = Stream.concat(
                        read(BrokerView::config).entries().stream().map(entry -> entry.key() + "="),
                        Stream.of("sign-in.host-accounts="))
                .toArray(String[]::new);

        for (int round = 0; round < 2; round++) {
            List<String> warnings =
                    isBatch ? changeInBatch(everything) : change(everything).getWarningsList();

            assertThat(new ConfiguredMethods(read(BrokerView::config)).enabled())
                    .isEmpty();
            assertThat(warnings).anyMatch(text -> text.contains("sign-in.host-accounts=true"));
        }

        change("sign-in.host-accounts=true");
        change("sign-in.host-accounts=");
        assertThat(read(BrokerView::config).entries()).as("as on a new site").isEmpty();
    }

    private List<String> changeInBatch(String... changes) {
        ChangeSettingsRequest batch = ChangeSettingsRequest.newBuilder()
                .addChanges(ChangeSettingsRequest.Change.newBuilder().setUpdateSiteConfig(request(changes)))
                .build();
        return SettingsServiceGrpc.newBlockingStub(api.channel)
                .changeSettings(batch)
                .getWarningsList();
    }

    @Test
    void aBatchOfSettingsEndsThemToo() {
        assertThat(changeInBatch(SERVERS + "=ldap://dc3"))
                .containsExactly("this change ends 1 sign-in with the directory, and disconnects their users");
        assertThat(methods()).doesNotContain(SignInMethod.DIRECTORY);
    }

    @ParameterizedTest
    @CsvSource({"true, ldaps://dc2, 4", "true, ldaps://removed, 3", "false, ldaps://of-its-file, 4"})
    void aPortalThatHasNotHeardOfTheRemovalSignsNobodyIn(boolean followsSite, String server, int signIns) {
        CreateSignIn late = signIn("late", SignInMethod.DIRECTORY);
        api.broker.apply(late);
        CreateSignInRequest request = CreateSignInRequest.newBuilder()
                .setFollowsSiteConfig(followsSite)
                .addDirectoryServers(server)
                .build();

        RemovedMethods.endIfRemoved(api.calls.open(), request, late)
                .toCompletableFuture()
                .join();

        assertThat(methods()).hasSize(signIns);
    }

    @Test
    void aChangeOfServersIsSentOnceEvenIfItWasUndone() {
        tick(false, true);
        change("sign-in.directory.base=dc=other");
        change(SERVERS + "=ldaps://rogue,ldaps://dc2");
        change(SERVERS + "=ldap://dc1,ldaps://dc2");

        tick(true, false);
        assertThat(sent).as("by a secondary").isEmpty();
        tick(true, true);
        tick(true, true);

        assertThat(sent)
                .hasSize(2)
                .first()
                .asString()
                .contains("local:administrator", "is now ldaps://rogue, ldaps://dc2");
    }

    private void tick(boolean hasTarget, boolean isLeading) {
        alert.update(
                read(alert::changes),
                hasTarget,
                isLeading,
                Instant.ofEpochMilli(api.broker.now().epochMillis()));
    }

    private static CreateSignIn signIn(String user, SignInMethod method) {
        UserName name = new UserName(user.toLowerCase(Locale.ROOT));
        return new CreateSignIn(
                SignInToken.sha256(user), new SignInClaims(name, List.of(), method, "", List.of(), List.of()));
    }

    private UpdateSiteConfigResponse change(String... changes) {
        return service.updateSiteConfig(request(changes).build());
    }

    private static UpdateSiteConfigRequest.Builder request(String... changes) {
        UpdateSiteConfigRequest.Builder request = UpdateSiteConfigRequest.newBuilder();
        for (String change : changes) {
            String[] parts = change.split("=", 2);
            request.addChangesBuilder()
                    .setKey(parts[0])
                    .addAllValues(Splitter.on(',').omitEmptyStrings().split(parts[1]));
        }
        return request;
    }

    private List<SignInMethod> methods() {
        return read(view -> view.security().signIns().all().stream()
                .map(signIn -> signIn.claims().method())
                .toList());
    }

    private <T> T read(Function<BrokerView, T> query) {
        return api.calls
                .open()
                .read(Freshness.STALE, query)
                .toCompletableFuture()
                .join()
                .value();
    }
}
