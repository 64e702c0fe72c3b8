package io.usher.node.command.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the session helper is entered in sesman.ini, and removed from it. */
class SesmanFilesTest {
    private static final String BEFORE = """
            [Globals]
            EnableUserWindowManager=true
            UserWindowManager=startwm.sh
            ; Give in full path or relative path to /etc/xrdp
            DefaultWindowManager=startwm.sh

            [Security]
            AllowRootLogin=true
            MaxLoginRetry=4
            """;
    private static final String DESKTOPS = "desktop=/etc/xrdp/startwm.sh\nuser-desktop=startwm.sh\n";
    private static final String RELOAD = "kill --kill-who=main --signal=HUP xrdp-sesman.service";

    @TempDir
    private Path folder;

    private SampleMachine machine;
    private Path helper;

    @BeforeEach
    void installXrdpAndUsher() throws IOException {
        machine = new SampleMachine(folder);
        machine.unit("xrdp-sesman.service");
        machine.programs().run("systemctl", "restart", "xrdp-sesman.service");
        for (String program : List.of("python3", "openbox", "tint2", "wmctrl", "xprop", "gxmessage")) {
            machine.program(program, "");
        }
        helper = machine.file("lib/session/usher-session", "");
        for (Path path = helper; path != null && !path.equals(folder); path = path.getParent()) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        machine.file("etc/xrdp/sesman.ini", BEFORE);
    }

    @AfterEach
    void end() {
        machine.close();
    }

    @Test
    void startsTheHelperAndReloadsWithoutARestart() throws IOException {
        Files.setPosixFilePermissions(ini(), PosixFilePermissions.fromString("rw-------"));

        run(files().install());

        assertThat(ini()).hasContent("""
                [Globals]
                ; Usher replaced: EnableUserWindowManager=true
                EnableUserWindowManager=false
                UserWindowManager=startwm.sh
                ; Give in full path or relative path to /etc/xrdp
                ; Usher replaced: DefaultWindowManager=startwm.sh
                DefaultWindowManager=%s

                [Security]
                ; Usher added: AllowAlternateShell
                AllowAlternateShell=false
                ; Usher replaced: AllowRootLogin=true
                AllowRootLogin=false
                MaxLoginRetry=4
                """.formatted(helper));
        assertThat(conf()).hasContent(DESKTOPS);
        assertThat(Files.getPosixFilePermissions(ini())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(conf())).isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(machine.changes()).containsExactly("restart xrdp-sesman.service", RELOAD);
    }

    @Test
    void keepsOneDesktopForEachUserAndLetsXrdpReachIt() throws IOException {
        String before = BEFORE + "[Sessions]\nPolicy=UBD\n";
        machine.file("etc/xrdp/sesman.ini", before);
        machine.file("etc/xrdp/xrdp.ini", "[Globals]\nruntime_group=xrdp\n");

        run(files().install());
        assertThat(ini()).content().contains("\nPolicy=Default\n", "\nSessionSockdirGroup=xrdp\n");

        run(files().uninstall());
        assertThat(ini()).hasContent(before.replace("[Security]\n", "[Security]\nSessionSockdirGroup=xrdp\n"));
    }

    @Test
    void keepsTheAdministratorsDesktopWhenAnUpgradeHasReplacedTheFile() throws IOException {
        run(files().install());
        String installed = Files.readString(ini());
        Files.writeString(conf(), "desktop=/usr/bin/startplasma-x11\nuser-desktop=\n");
        machine.file("etc/xrdp/sesman.ini", BEFORE);

        run(files().reinstall());

        assertThat(ini()).hasContent(installed);
        assertThat(conf()).hasContent("desktop=/usr/bin/startplasma-x11\nuser-desktop=\n");
    }

    static Stream<String> spellings() {
        return Stream.of(
                BEFORE,
                BEFORE.replace("\n", "\r\n"),
                BEFORE.replace("\n", "\r"),
                "\u00ef\u00bb\u00bf" + BEFORE,
                "; Gr\u00fc\u00dfe in Latin-1\n" + BEFORE,
                BEFORE.strip(),
                BEFORE.replace("=", " \t= ").replace("\n", " \n  "),
                BEFORE.replace("Globals", "GLOBALS")
                        .replace("WindowManager", "windowmanager")
                        .replace("true", "Yes"),
                BEFORE.replace(".sh\n", ".sh ; ours\n").replace("]\n", "] # ours\n"),
                BEFORE.replace("[Globals]\n", "[Globals]\nDefaultWindowManager=ignored.sh\n"),
                BEFORE.replace("DefaultWindowManager", "#DefaultWindowManager"),
                BEFORE.replace("DefaultWindowManager=startwm.sh", "DefaultWindowManager="),
                BEFORE + "AllowAlternateShell=true",
                BEFORE + "AllowAlternateShell=false\n");
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void readsTheFileAsSesmanDoesAndRestoresEveryByte(String text) throws IOException {
        Files.writeString(ini(), text, ISO_8859_1);

        run(files().install());

        assertThat(conf()).hasContent(DESKTOPS);
        assertThat(new HelperSetup(ini(), machine.programs().path(), folder).problem())
                .as("what the agent finds")
                .isEmpty();
        assertThat(run(files().install()).lines().limit(2)).allMatch(line -> line.startsWith("as is"));

        run(files().uninstall());

        assertThat(Files.readString(ini(), ISO_8859_1)).isEqualTo(text);
        assertThat(conf()).doesNotExist();
        assertThat(files().uninstall()).isEmpty();
    }

    @Test
    void addsWhatIsMissingAndRunsNoUserScriptThatWasOff() throws IOException {
        Files.writeString(ini(), "[Globals]\nUserWindowManager=startwm.sh");

        run(files().install());

        assertThat(conf()).hasContent("desktop=/etc/xrdp/startwm.sh\nuser-desktop=\n");
        assertThat(XrdpSettings.parse(Files.readString(ini())).get("Security", "AllowAlternateShell"))
                .contains("false");
    }

    @Test
    void findsTheScriptsOfRedHat() throws IOException {
        machine.file("usr/libexec/xrdp/startwm.sh", "");
        Files.writeString(ini(), BEFORE.replace("DefaultWindowManager=startwm", "DefaultWindowManager=startwm-bash"));

        run(files().install());

        assertThat(conf()).content().startsWith("desktop=/usr/libexec/xrdp/startwm-bash.sh\n");
    }

    @Test
    void keepsTheAlternateShellUntilTheHelperHasItsPackages() throws IOException {
        Files.delete(folder.resolve("programs/tint2"));
        Files.delete(folder.resolve("programs/xprop"));
        Files.delete(folder.resolve("programs/gxmessage"));

        run(files().install());

        assertThat(ini()).content().contains(helper.toString()).doesNotContain("AllowAlternateShell");
        assertThat(report()).contains("  apt install tint2 x11-utils gxmessage && usher host setup\n");
        machine.program("dnf", "");
        assertThat(report()).contains("  dnf install tint2 xprop zenity && usher host setup\n");

        for (String program : List.of("tint2", "xprop", "zenity")) {
            machine.program(program, "");
        }
        run(files().install());

        assertThat(ini()).content().contains("\nAllowAlternateShell=false\n");
        assertThat(report()).isEmpty();
    }

    @Test
    void leavesLaterEditsWhenItIsRemoved() throws IOException {
        run(files().install());
        edit(ini(), "MaxLoginRetry=4", "MaxLoginRetry=2");
        edit(ini(), helper.toString(), "/opt/kde.sh");

        run(files().uninstall());

        assertThat(ini())
                .hasContent(BEFORE.replace("MaxLoginRetry=4", "MaxLoginRetry=2")
                        .replace("DefaultWindowManager=startwm.sh", "DefaultWindowManager=/opt/kde.sh"));
    }

    @Test
    void keepsAnotherDesktopThatWasEnteredInEitherFile() throws IOException {
        run(files().install());
        edit(conf(), "/etc/xrdp/startwm.sh", "/opt/mate.sh");
        run(files().install());
        assertThat(conf()).content().startsWith("desktop=/opt/mate.sh\n");

        edit(ini(), helper.toString(), "/opt/kde.sh");
        run(files().install());
        assertThat(conf()).hasContent("desktop=/opt/kde.sh\nuser-desktop=startwm.sh\n");
    }

    @Test
    void neverTakesTheHelperForTheDesktop() throws IOException {
        edit(ini(), "DefaultWindowManager=startwm.sh", "DefaultWindowManager=/opt/usher/lib/session/usher-session");

        run(files().install());
        assertThat(conf()).hasContent(DESKTOPS);

        Files.writeString(ini(), Files.readString(ini()).replaceAll("; Usher .*\n", ""));
        run(files().uninstall());
        assertThat(ini()).content().contains("\nDefaultWindowManager=/etc/xrdp/startwm.sh\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void finishesAfterAnInterruption(int stepsDone) throws IOException {
        run(files().install().subList(0, stepsDone));
        run(files().install());
        assertThat(conf()).hasContent(DESKTOPS);
        assertThat(machine.changes()).endsWith(RELOAD);

        run(files().uninstall().subList(0, stepsDone));
        int before = machine.changes().size();
        run(files().uninstall());

        assertThat(ini()).hasContent(BEFORE);
        assertThat(conf()).doesNotExist();
        assertThat(machine.changes()).hasSize(before + 1).endsWith(RELOAD);
    }

    @Test
    void signalsNoSessionManagerThatIsStopped() throws IOException {
        machine.programs().run("systemctl", "disable", "xrdp-sesman.service");

        run(files().install());

        assertThat(machine.changes()).doesNotContain(RELOAD);
    }

    @Test
    void changesNothingIfSessionsWouldNotStart() throws IOException {
        Files.writeString(ini(), "[Security]\n");
        assertRefused("has no section [Globals]");
        Files.writeString(ini(), "[Globals]\nDefaultWindowManager=$DESKTOP\n");
        assertRefused("is an environment variable");
        Files.writeString(ini(), BEFORE);
        Files.setPosixFilePermissions(folder.resolve("lib"), PosixFilePermissions.fromString("rwx------"));
        assertRefused(folder.resolve("lib") + " is missing or not accessible to them");
    }

    private void assertRefused(String why) {
        assertThatThrownBy(() -> run(files().install()))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(why);
        assertThat(conf()).doesNotExist();
    }

    private static void edit(Path file, String from, String to) throws IOException {
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private static String run(List<SetupStep> steps) {
        StringWriter out = new StringWriter();
        new SetupPlan(steps).carryOut(new PrintWriter(out));
        return out.toString();
    }

    private String report() {
        StringWriter out = new StringWriter();
        new HelperPackages(machine.programs()).report(new PrintWriter(out));
        return out.toString();
    }

    private Path ini() {
        return folder.resolve("etc/xrdp/sesman.ini");
    }

    private Path conf() {
        return folder.resolve("etc/xrdp/usher-session.conf");
    }

    private SesmanFiles files() {
        return new SesmanFiles(machine.folders(), machine.programs(), helper);
    }
}
