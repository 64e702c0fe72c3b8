package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.rpc.Code;
import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsResponse;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.GetBrandingResponse;
import io.usher.proto.v1.GetSecuritySettingsResponse;
import io.usher.proto.v1.GetSiteConfigResponse;
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.ListFoldersResponse;
import io.usher.proto.v1.ListNotificationRulesResponse;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.ListResourcesResponse;
import io.usher.proto.v1.ListRoleGrantsResponse;
import io.usher.proto.v1.ListSchedulesResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings of one site for another one, on the command line. */
class SettingsTest {

    private static final Resource DESK = Resource.newBuilder()
            .setName("resources/desk")
            .setKind(Resource.Kind.KIND_DESKTOP)
            .addPools("pools/spare")
            .build();

    private final FakeBroker from = new FakeBroker();
    private final FakeBroker to = new FakeBroker();

    @TempDir
    private Path folder;

    SettingsTest() {
        answerWithNothing(from);
        answerWithNothing(to);
        from.answer("GetSite", site("head-office", "Head office", 5));
        from.answer(
                "ListFolders",
                ListFoldersResponse.newBuilder()
                        .addFolders(Folder.newBuilder().setName("folders/a").setParent("folders/z"))
                        .addFolders(Folder.newBuilder().setName("folders/z"))
                        .build());
        from.answer(
                "ListPools",
                ListPoolsResponse.newBuilder()
                        .addPools(pool("office", 7).setEtag("812-0").setHostCount(3))
                        .addPools(pool("spare", 0))
                        .build());
        from.answer(
                "ListResources",
                ListResourcesResponse.newBuilder().addResources(DESK).build());
        from.answer(
                "ListSchedules",
                ListSchedulesResponse.newBuilder()
                        .addSchedules(Schedule.newBuilder()
                                .setName("schedules/once")
                                .setStartTime(Timestamp.newBuilder().setSeconds(1)))
                        .build());
        to.answer("ChangeSettings", ChangeSettingsResponse.getDefaultInstance());
        to.answer("GetSite", site("branch", "Branch", 5));
        to.answer(
                "ListPools",
                ListPoolsResponse.newBuilder()
                        .addPools(pool("office", 0).setEtag("31-0"))
                        .addPools(pool("old", 0))
                        .build());
        to.answer(
                "ListRoleGrants",
                ListRoleGrantsResponse.newBuilder()
                        .addGrants(RoleGrant.newBuilder()
                                .setIdentity("cn:bob")
                                .setRole(Role.ROLE_ADMIN)
                                .setRevision(4))
                        .build());
    }

    @AfterEach
    void close() {
        from.close();
        to.close();
    }

    @Test
    void showsWhatItWouldDoInTheOrderInWhichItCanBeDone() {
        Run run = copy("--dry-run");

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        assertThat(run.out()
                        .lines()
                        .map(line -> line.strip().replaceAll("( +-)*$", "").replaceAll(" {2,}-? *", " | ")))
                .containsExactly(
                        "OBJECT | CHANGE | WHAT | RESULT",
                        "site | unchanged",
                        "folders/z | create",
                        "folders/a | create",
                        "pools/office | update | user_session_limit",
                        "pools/spare | create",
                        "pools/old | kept",
                        "resources/desk | create",
                        "schedules/once | left-out | it starts in the past",
                        "roles/admin cn:bob | kept");
        assertThat(written()).isEmpty();
    }

    @Test
    void asksForOtherBrokersOfTheSiteThatDoesNotAnswer() {
        Run run = Run.against(to, "site", "copy-settings", "--from", "127.0.0.1:1");

        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err())
                .startsWith("error: cannot read the settings of the other site; 127.0.0.1:1 cannot be reached")
                .endsWith("check that a broker of that site is running there, or specify others with --from\n");
    }

    @Test
    void sendsAllChangesInOneRequest() {
        Run run = copy("--request-id", "run");

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        assertThat(run.out()).doesNotContain("not-tried", "failed");
        assertThat(written()).hasSize(1);
        ChangeSettingsRequest sent = (ChangeSettingsRequest) written().get(0).request();
        assertThat(sent.getRequestId()).isEqualTo("run");
        assertThat(sent.getChangesList().subList(0, 2))
                .extracting(change -> change.getCreateFolder().getFolderId())
                .containsExactly("z", "a");
        Pool updated = sent.getChanges(2).getUpdatePool().getPool();
        assertThat(updated.getEtag()).isEqualTo("31-0");
        assertThat(updated.getHostCount()).isZero();
    }

    @Test
    void namesTheObjectThatTheSiteRefuses() {
        to.stream(
                "ChangeSettings",
                Message.class,
                (request, observer) -> observer.onError(FakeBroker.refusal(
                        Code.RESOURCE_EXHAUSTED, "TOO_MANY", "there are enough pools", Map.of("change", "3"))));

        Run run = copy();

        assertThat(run.code()).isEqualTo(ExitCode.NO_ROOM);
        assertThat(run.err()).contains("nothing was changed", "pools/spare: there are enough pools");
        assertThat(run.out()).contains("not-tried", "failed").doesNotContain("done");

        Run tried = copy("--dry-run");
        assertThat(tried.code()).isEqualTo(run.code());
        assertThat(tried.out()).isEqualTo(run.out());
        assertThat(tried.err()).isEqualTo(run.err());
    }

    @Test
    void changesNothingWhereOneObjectCannotBecomeTheOther() {
        Resource application =
                DESK.toBuilder().setKind(Resource.Kind.KIND_APPLICATION).build();
        to.answer(
                "ListResources",
                ListResourcesResponse.newBuilder().addResources(application).build());

        Run run = copy();

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.out()).contains("conflict   a desktop cannot become an application");
        assertThat(run.err()).contains("nothing was copied");
        Run tried = copy("--dry-run");
        assertThat(tried.code()).isEqualTo(run.code());
        assertThat(tried.out()).isEqualTo(run.out());
        assertThat(tried.err()).isEqualTo(run.err());
        assertThat(written()).isEmpty();
    }

    @Test
    void exportsWhatItCanReadAgainAndNothingOfTheSitesOwn() throws IOException {
        Run exported = Run.against(from, "site", "export-settings");
        Path file = folder.resolve("settings.json");
        Files.writeString(file, exported.out());

        assertThat(exported.out()).doesNotContain("812-0", "Head office", "head-office");
        Run fromFile = Run.against(to, "site", "copy-settings", "--from-file", file.toString(), "--dry-run");
        assertThat(fromFile.out()).isEqualTo(copy("--dry-run").out());
        Files.writeString(file, "{}");
        assertThat(Run.against(to, "site", "copy-settings", "--from-file", file.toString())
                        .err())
                .contains("it contains no settings of a site");
    }

    @Test
    void readsWhatItExportsAsYaml() throws IOException {
        Run exported = Run.against(from, "site", "export-settings", "-o", "yaml");
        Path file = Files.writeString(folder.resolve("settings.yaml"), "\uFEFF" + exported.out());

        Run fromFile = Run.against(to, "site", "copy-settings", "--from-file", file.toString(), "--dry-run");

        assertThat(fromFile.code()).as(fromFile.err()).isEqualTo(ExitCode.DONE);
        assertThat(fromFile.out()).isEqualTo(copy("--dry-run").out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'site': {'name': 'site'},\\n 'pools': [{'name': 'pools/a'}],\\n 'pools': [{'name': 'pools/b'}]}"
                        + "|3: pools: is given twice; remove one",
                "site: {name: site}\\npools:\\n- name: pools/a\\n  colour: red|4: Cannot find field: colour",
                "site: {name: site}\\npools:\\n- name: pools/a\\n  userSessionLimit: many|4: Not an int32 value",
                "site: {name: site\\npools: []|2: invalid YAML: expected ',' or '}'",
                "{'site': {'name': 'site'} 'pools': []}|1: invalid YAML: expected ',' or '}'",
                "{'site': {'name': 'site'}}\\n{'site': {'name': 'site'}}|2: invalid YAML",
                "site: {name: site}\\n---\\nsite: {name: other}|3: found a second document",
                "site: {name: site}\\npools: *other|2: an alias is not supported",
            })
    void refusesAFileWithTheLineAndTheCause(String text, String problem) throws IOException {
        Path file = Files.writeString(
                folder.resolve("settings"), text.replace("\\n", "\n").replace('\'', '"'));

        Run run = Run.against(to, "site", "copy-settings", "--from-file", file.toString());

        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).startsWith("error: cannot use " + file + "; settings:" + problem);
        assertThat(written()).isEmpty();
    }

    @Test
    void takesASiteThatIsNotNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("settings.yaml"), "site: {userSessionLimit: 5}");

        Run run = Run.against(to, "site", "copy-settings", "--from-file", file.toString());

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        assertThat(run.out()).containsPattern("site +unchanged");
    }

    @Test
    void refusesAnObjectThatIsThereTwice() throws IOException {
        Path file = Files.writeString(
                folder.resolve("settings.yaml"), "site: {name: site}\npools: [{name: pools/a}, {name: pools/a}]");

        Run run = Run.against(to, "site", "copy-settings", "--from-file", file.toString());

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.out()).contains("it is given twice");
        assertThat(written()).isEmpty();
    }

    private Run copy(String... more) {
        List<String> arguments = new ArrayList<>(List.of("site", "copy-settings", "--from", from.address()));
        arguments.addAll(List.of(more));
        return Run.against(to, arguments.toArray(String[]::new));
    }

    private List<FakeBroker.Asked> written() {
        return to.asked().stream()
                .filter(asked ->
                        !asked.method().startsWith("List") && !asked.method().startsWith("Get"))
                .filter(asked -> !isTried(asked.request()))
                .toList();
    }

    private static boolean isTried(Message request) {
        return (boolean) request.getField(request.getDescriptorForType().findFieldByName("validate_only"));
    }

    private static void answerWithNothing(FakeBroker broker) {
        broker.answer("GetSiteConfig", GetSiteConfigResponse.getDefaultInstance());
        broker.answer(
                "GetBranding",
                GetBrandingResponse.newBuilder()
                        .setBranding(Branding.newBuilder().setName("branding"))
                        .build());
        broker.answer(
                "GetSecuritySettings",
                GetSecuritySettingsResponse.newBuilder()
                        .setSecuritySettings(SecuritySettings.newBuilder().setName("securitySettings"))
                        .build());
        broker.answer("ListFolders", ListFoldersResponse.getDefaultInstance());
        broker.answer("ListPools", ListPoolsResponse.getDefaultInstance());
        broker.answer("ListResources", ListResourcesResponse.getDefaultInstance());
        broker.answer("ListSchedules", ListSchedulesResponse.getDefaultInstance());
        broker.answer("ListRoleGrants", ListRoleGrantsResponse.getDefaultInstance());
        broker.answer("ListNotificationRules", ListNotificationRulesResponse.getDefaultInstance());
    }

    private static GetSiteResponse site(String id, String displayName, int limit) {
        return GetSiteResponse.newBuilder()
                .setSite(Site.newBuilder()
                        .setName("site")
                        .setSiteId(id)
                        .setDisplayName(displayName)
                        .setUserSessionLimit(limit))
                .build();
    }

    private static Pool.Builder pool(String id, int limit) {
        return Pool.newBuilder().setName("pools/" + id).setUserSessionLimit(limit);
    }
}
