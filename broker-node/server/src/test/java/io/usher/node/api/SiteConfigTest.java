package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.core.state.audit.Reversal;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.siteconfig.MachineAccess;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.configstore.SecretUnavailableException;
import io.usher.node.replication.Freshness;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.SiteSections;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.GetSiteConfigRequest;
import io.usher.proto.v1.GetSiteConfigResponse;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import io.usher.proto.v1.UpdateSiteRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The site's configuration over gRPC: secrets, retries and lockouts. The transcripts of the commands show the rest. */
class SiteConfigTest {
    private static final String SERVERS = DirectorySection.SERVERS.name();
    private static final String PASSWORD = DirectorySection.PASSWORD.name();
    private static final String SECRET = SampleConfig.PASSWORD;

    private final ApiFixture api = new ApiFixture().furnish();
    private final SiteConfigServiceGrpc.SiteConfigServiceBlockingStub service =
            SiteConfigServiceGrpc.newBlockingStub(api.channel);
    private final ConfigStore store = SampleConfig.store(api.broker, SampleConfig.KEYS);
    private final List<Command> written = new ArrayList<>();

    @BeforeEach
    void setClock() {
        api.broker.onSubmit(written::add);
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void onlyTheStoreHasASecretInClear() {
        service.updateSiteConfig(directory(SECRET).build());

        assertThat(open(config()).get(DirectorySection.PASSWORD)).isEqualTo(SECRET);
        String sealed = config().values(PASSWORD).get(0);
        assertThat(written + " " + read(BrokerView::image)).contains(sealed).doesNotContain(SECRET);
        assertThat(get() + " " + read(view -> view.security().audit().toString()) + open(config()))
                .contains("(new secret)")
                .doesNotContain(SECRET, sealed);
    }

    @Test
    void theLogHasNoHashAgainstWhichAPasswordCouldBeGuessed() {
        UpdateSiteConfigRequest alone = directory(SECRET).build();
        service.updateSiteConfig(alone);
        ChangeSettingsRequest batch = batch(directory("another")).build();
        SettingsServiceGrpc.newBlockingStub(api.channel).changeSettings(batch);

        assertThat(((UpdateSiteConfig) written.get(0)).wanted())
                .isNotEqualTo(Hashing.sha256().hashBytes(alone.toByteArray()).asLong());
        assertThat(((ChangeSettings) written.get(1)).wanted())
                .isNotEqualTo(Hashing.sha256().hashBytes(batch.toByteArray()).asLong());
    }

    @Test
    void theStateForgetsAReplacedSecretAndRefusesToUndoThat() {
        service.updateSiteConfig(directory(SECRET).build());
        String sealed = config().values(PASSWORD).get(0);
        UpdateSiteRequest.Builder rename = UpdateSiteRequest.newBuilder();
        rename.getSiteBuilder().setName("site").setDisplayName("Bremen");
        api.site().updateSite(rename.build());
        service.updateSiteConfig(set(PASSWORD, "another").build());

        assertThat(read(BrokerView::image).toString()).doesNotContain(sealed);
        assertThat(Reversal.of(read(view -> view.security().latestAudit().orElseThrow())))
                .isEmpty();
    }

    @Test
    void aSecretDoesNotOpenForAnotherServer() {
        service.updateSiteConfig(directory(SECRET).build());

        assertThat(refusal(set(SERVERS, "ldaps://other")).fields()).containsExactly(PASSWORD);
        SiteConfig moved = with(new ConfigEntry(SERVERS, List.of("ldaps://other"), ""));
        assertThatThrownBy(() -> open(moved)).hasCauseInstanceOf(SecretUnavailableException.class);

        service.updateSiteConfig(set(SERVERS, "ldaps://other", PASSWORD, SECRET).build());
        assertThat(open(config()).get(DirectorySection.PASSWORD)).isEqualTo(SECRET);
    }

    @Test
    void withoutItsSiteKeyASecretSaysSoUntilItIsSetAgain() {
        service.updateSiteConfig(directory(SECRET).build());
        SiteConfig restored = with(new ConfigEntry(PASSWORD, config().values(PASSWORD), "lost"));
        api.broker.apply(new UpdateSiteConfig(Optional.empty(), restored.entries(), 0));

        assertThat(get().toString()).contains("second-factor-keys/lost.key");
        assertThatThrownBy(() -> open(config())).hasMessageContaining("second-factor-keys/lost.key");
        service.updateSiteConfig(set("windows.domain", "CORP").build());

        service.updateSiteConfig(set(PASSWORD, SECRET).build());
        assertThat(open(config()).get(DirectorySection.PASSWORD)).isEqualTo(SECRET);
    }

    @Test
    void aRetryAfterALaterChangeChangesNothing() {
        UpdateSiteConfigRequest first =
                directory(SECRET).setRequestId("first").setEtag("0-0").build();
        ChangeSettingsRequest second =
                batch(directory("second")).setRequestId("second").build();
        var batches = SettingsServiceGrpc.newBlockingStub(api.channel);
        service.updateSiteConfig(first);
        batches.changeSettings(second);
        service.updateSiteConfig(set(PASSWORD, "third").build());

        service.updateSiteConfig(first);
        batches.changeSettings(second);

        assertThat(open(config()).get(DirectorySection.PASSWORD)).isEqualTo("third");
        assertThat(refusal(directory("other").setRequestId("first").setEtag("0-0"))
                        .reason())
                .isEqualTo("REQUEST_ID_REUSED");
    }

    @Test
    void aConcurrentChangeIsKept() {
        List<ConfigEntry> other = List.of(new ConfigEntry("of.a.later.version", List.of("x"), ""));
        api.broker.onSubmit(command -> api.broker.apply(new UpdateSiteConfig(Optional.empty(), other, 0)));

        service.updateSiteConfig(set("windows.domain", "CORP").build());

        assertThat(config().entries())
                .extracting(ConfigEntry::key)
                .containsExactly("of.a.later.version", "windows.domain");
    }

    @Test
    void namesEveryMalformedChangeAndChangesNothing() {
        UpdateSiteConfigRequest.Builder wrong =
                set("nothing", "x", PASSWORD, "x".repeat(ConfigValues.MAX_BYTES + 1), SERVERS, "a", SERVERS, "b");
        wrong.addChangesBuilder().setKey("windows.domain-controllers").addAllValues(Collections.nCopies(65, "dc"));

        assertThat(refusal(wrong).fields()).containsExactly("nothing", PASSWORD, SERVERS, "windows.domain-controllers");
        assertThat(refusal(directory("two\nlines")).fields()).containsExactly(PASSWORD);
        assertThat(written).isEmpty();
    }

    @Test
    void theCallerCannotTurnOffTheirOwnSignInByMistake() {
        api.actAs(signedIn(Role.ADMIN));
        var batches = SettingsServiceGrpc.newBlockingStub(api.channel);
        ChangeSettingsRequest.Builder batch = batch(directory(SECRET));

        assertThat(refusal(directory(SECRET)).reason()).isEqualTo("LOCKOUT");
        assertThat(Errors.of(() -> batches.changeSettings(batch.build())).reason())
                .isEqualTo("LOCKOUT");
        assertThat(batches.changeSettings(batch.setAllowLockout(true).build()).getWarningsList())
                .containsExactly("you can no longer sign in with a host account unless sign-in.host-accounts is true");
    }

    @Test
    void secretsGoOnlyToMachinesWhoseRoleNeedsThem() {
        Identity name = new Identity(List.of("cn:gw1"), "", List.of(), List.of());
        assertThat(sections(new Caller(name, Set.of(Role.PORTAL), ""))).contains("sign-in.directory");
        assertThat(sections(new Caller(name, Set.of(Role.GATEWAY), ""))).doesNotContain("sign-in.directory");
        assertThat(sections(Caller.local(Identity.LOCAL, ""))).doesNotContain("mail", "webhook", "backups");

        for (Caller person : List.of(
                Caller.local(Identity.ROOT, ""),
                signedIn(Role.PORTAL),
                new Caller(name, Set.of(Role.PORTAL, Role.AUDITOR), ""),
                new Caller(name, Set.of(Role.PORTAL), "", Optional.of(Instant.MAX), Optional.empty()))) {
            assertThatThrownBy(() -> sections(person)).hasMessageContaining("PERMISSION_DENIED");
        }
    }

    @Test
    void typedValuesAreStoredAsEarlierReleasesReadThemButPasswordsAsTheyAre() {
        service.updateSiteConfig(set(SERVERS, "LDAPS://dc1 ", PASSWORD, "ends with ", "backups.time", "2:30")
                .mergeFrom(set("sign-in.directory.base", "dc=corp\u00a0", "sign-in.directory.account", " usher@corp")
                        .build())
                .mergeFrom(set("backups.passphrase", "x".repeat(16)).build())
                .build());

        assertThat(Stream.of(SERVERS, "sign-in.directory.base", "sign-in.directory.account", "backups.time"))
                .flatMap(config()::values)
                .containsExactly("ldaps://dc1", "dc=corp", "usher@corp", "02:30");
        assertThat(open(config()).get(DirectorySection.PASSWORD)).isEqualTo("ends with ");
        assertThat(refusal(set("sign-in.directory.base", "ou=Head\u00a0office,dc=corp"))
                        .toString())
                .contains("U+00A0 (no-break space) at position 8");
    }

    private static List<String> sections(Caller caller) {
        return MachineAccess.sections(SiteSections.CATALOG, caller).stream()
                .map(ConfigSection::id)
                .toList();
    }

    private static Caller signedIn(Role role) {
        SignInClaims claims =
                new SignInClaims(new UserName("vera"), List.of(), SignInMethod.HOST_ACCOUNT, "", List.of(), List.of());
        SignIn signIn = new SignIn(LogPosition.NONE, "", claims, LogTime.ZERO, Optional.empty(), Optional.empty());
        Identity vera = new Identity(List.of("user:vera"), "vera", List.of(), List.of());
        return new Caller(vera, Set.of(role), "", Optional.empty(), Optional.of(signIn));
    }

    private static UpdateSiteConfigRequest.Builder directory(String password) {
        return set(SERVERS, "ldaps://dc1", PASSWORD, password)
                .mergeFrom(set("sign-in.directory.base", "dc=corp", "sign-in.directory.account", "usher@corp")
                        .build());
    }

    private static UpdateSiteConfigRequest.Builder set(String... keysAndValues) {
        UpdateSiteConfigRequest.Builder request = UpdateSiteConfigRequest.newBuilder();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            request.addChangesBuilder().setKey(keysAndValues[i]).addValues(keysAndValues[i + 1]);
        }
        return request;
    }

    private static ChangeSettingsRequest.Builder batch(UpdateSiteConfigRequest.Builder update) {
        return ChangeSettingsRequest.newBuilder()
                .addChanges(ChangeSettingsRequest.Change.newBuilder().setUpdateSiteConfig(update));
    }

    private Errors refusal(UpdateSiteConfigRequest.Builder request) {
        return Errors.of(() -> service.updateSiteConfig(request.build()));
    }

    private GetSiteConfigResponse get() {
        return service.getSiteConfig(GetSiteConfigRequest.getDefaultInstance());
    }

    private SiteConfig with(ConfigEntry replacement) {
        List<ConfigEntry> entries = config().entries().stream()
                .map(entry -> entry.key().equals(replacement.key()) ? replacement : entry)
                .toList();
        return new SiteConfig(entries, LogPosition.NONE);
    }

    private ConfigValues open(SiteConfig config) {
        return store.open(config, new DirectorySection()).toCompletableFuture().join();
    }

    private SiteConfig config() {
        return read(BrokerView::config);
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
