package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings files are read as they are meant, or refused with line and cause. */
class ApplyTest {

    private final SampleBroker broker;

    @TempDir
    private Path folder;

    ApplyTest() throws IOException {
        broker = new SampleBroker();
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void readsListsWithCommasAndShowsOneItemInEachLine() throws IOException {
        Run run = apply("""
                resources:
                  desktop:
                    rules: 'a: deny; user=mallory, b: deny; user="auth0|5f"|eve; group=cn=staff,ou=x'
                schedules:
                  night:
                    steps: -10m=message:We close, at two., 0s=drain, 2h=enable
                  day:
                    pool: office
                    cron: 0 2 * * 0
                    steps:
                      - -10m=message: We close at two.
                roles:
                  operator: ou:helpdesk, cn:bob
                """, "--dry-run");

        assertThat(rows(run))
                .containsSubsequence(
                        "resources/desktop # update # rules # - # a: deny; user=mallory # -",
                        "resources/desktop # update # rules # - # b: deny; user=\"auth0|5f\"|eve; group=cn=staff,ou=x # -",
                        "schedules/night # update # steps # -10m: message:We close at two. # -10m: message:We close, at two. # -",
                        "schedules/night # update # steps # 0s: drain # 0s: drain # -",
                        "schedules/night # update # steps # 1h: enable # 2h: enable # -",
                        "schedules/day # create # steps # - # -10m: message:We close at two. # -",
                        "roles/operator cn:bob # create # - # - # - # -")
                .noneMatch(row -> row.contains("helpdesk"));
    }

    @Test
    void warnsOfAMinimumWithoutAutoPower() throws IOException {
        assertThat(apply("pools: {office: {min-running-hosts: 3}, new: {spare-seats: 1}}")
                        .err())
                .contains("office have no effect", "new have no effect");
        assertThat(usher("pool", "update", "office", "--spare-seats=2").err()).contains("no effect");
        usher("pool", "update", "office", "--auto-power=true");
        assertThat(apply("pools: {office: {min-running-hosts: 2}}").err()).doesNotContain("no effect");
    }

    @Test
    void refusesWhatMayHaveBeenMeantOtherwise() throws IOException {
        Run run = apply("""
                pools:
                  z: {disconnected-timeout: 0s, max-sessions-per-host: 0, scale-up-percent: 0}
                resources:
                  desktop: {rules: ['out: deny; group=guests, interns']}
                schedules:
                  night: {steps: ['-10m=message:We close., 0s=drain']}
                roles:
                  operator: cn:alice, bob
                """);

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err())
                .contains(
                        ":2: pools.z.disconnected-timeout: 0s would mean never",
                        ":2: pools.z.max-sessions-per-host: 0 would mean inherit",
                        ":2: pools.z.scale-up-percent: 0 would mean the default, 80",
                        ":4: resources.desktop.rules: 'guests, interns' may be one name or several",
                        ":6: schedules.night.steps: '-10m=message:We close., 0s=drain' may be one step or several",
                        ":8: roles: 'cn:alice, bob' may be one identity or several");
    }

    @Test
    void anEarlierExportWithACommaInANameStillAppliesToItsSite() throws IOException {
        usher("resource", "update", "desktop", "--rule", "sales: allow; group=sales, emea");

        Run run = apply("""
                resources:
                  desktop:
                    display-name: Desktop
                    rules:
                      - sales: allow; group=sales, emea
                """);

        assertThat(rows(run)).contains("resources/desktop # update # display-name # - # Desktop # done");
        assertThat(run.err()).startsWith("warning: ").contains("'sales, emea' may be one name or several");
    }

    @Test
    void aLocalTimeIsInTheStoredZone() throws IOException {
        assertThat(apply("schedules:\n  night:\n    at: 2030-06-01 22:00:00").out())
                .contains("2030-06-01T20:00:00Z");
    }

    @Test
    void addsAnAgentlessHostOnlyIfEverythingIsValid() throws IOException {
        String file = "pools: {old: {}}\nhosts:\n  win8: {agentless-address: '%s'%s}";

        assertThat(apply(file.formatted("win8:3389", "")).err()).contains(":3: hosts/win8: a new agentless host needs");
        assertThat(apply(file.formatted("win8", ", pool: old")).err()).contains("nothing was changed", "host:port");
        assertThat(rows(apply(file.formatted("win8:3389", ", pool: old"))))
                .contains("pools/old # create # - # - # - # done", "hosts/win8 # create # pool # - # old # done");
        assertThat(apply(file.formatted("win8:3389", ", pool: lab")).err()).contains("run 'usher host move' first");
    }

    @Test
    void appliesMoreIconsThanFitIntoOneRequest() throws IOException {
        String icon = png(16 << 10, true);
        String file = resources(48, n -> "icon: '" + icon + "'");

        Run refused =
                apply(file.replaceFirst("\n", "\n  large: {pools: office, icon: '" + png(17 << 10, true) + "'}\n"));
        Run run = apply(file);

        assertThat(refused.err()).contains("nothing was changed", "resources/large");
        assertThat(rows(run)).contains("resources/r47 # create # icon # - # (PNG of 16384 bytes) # done");
        String exported = usher("export").out();
        assertThat(exported.lines().filter(line -> line.contains(icon))).hasSize(48);
        assertThat(apply(resources(50, n -> "icon: '" + png(16_000, true) + "'"))
                        .code())
                .isEqualTo(ExitCode.DONE);
        assertThat(usher("export", "-o", "table").out())
                .contains("(PNG of 16000 bytes)")
                .doesNotContain("16384");
    }

    @Test
    void noticesAnIconThatIsCutOff() throws IOException {
        assertThat(usher("resource", "update", "desktop", "--icon", png(200, false))
                        .err())
                .contains("the PNG is incomplete");
        assertThat(apply("resources: {desktop: {icon: '" + png(200, false) + "'}}")
                        .err())
                .startsWith("warning: ")
                .contains("the PNG is incomplete");
    }

    @Test
    void countsTheChangesBeforeItSendsOrPrintsThem() throws IOException {
        Run run = apply(resources(2_001, n -> "display-name: R" + n));

        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("at most 2000 objects, found 2001", "split the file");
    }

    @Test
    void scalesImageFilesBesideTheSettingsAlikeEachTime() throws IOException {
        Path photo = folder.resolve("photo.jpg");
        ImageIO.write(new BufferedImage(900, 300, BufferedImage.TYPE_INT_RGB), "jpeg", photo.toFile());
        String file = "branding: {logo: photo.jpg}\nresources: {desktop: {icon: photo.jpg}}";

        assertThat(rows(apply(file))).filteredOn(row -> row.contains("(PNG of")).hasSize(2);
        assertThat(rows(apply(file))).noneMatch(row -> row.contains("(PNG of"));
    }

    @Test
    void anOptionThatBeginsWithAnAtSignReadsNoFile() throws IOException {
        String team = "@" + Files.writeString(folder.resolve("team"), "contents");

        usher("pool", "update", "office", "--description", team);

        assertThat(usher("export", "pool", "office").out()).contains(team);
    }

    private static String resources(int count, IntFunction<String> setting) {
        return IntStream.range(0, count)
                .mapToObj(n -> "  r" + n + ": {pools: office, " + setting.apply(n) + "}\n")
                .collect(Collectors.joining("", "resources:\n", ""));
    }

    private static String png(int size, boolean isComplete) {
        byte[] start = HexFormat.of().parseHex("89504e470d0a1a0a" + (isComplete ? "49454e44ae426082" : ""));
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(Arrays.copyOf(start, size));
    }

    private static List<String> rows(Run run) {
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run.out()
                .lines()
                .map(line -> line.strip().replaceAll(" {2,}", " # "))
                .toList();
    }

    private Run apply(String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("site.yaml"), text);
        return usher(Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private Run usher(String... arguments) {
        return Run.in(Map.of("USHER_SERVER", broker.address()), arguments);
    }
}
