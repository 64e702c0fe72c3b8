package io.usher.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code scripts/package} makes of the installation. It is unpacked into a folder, and nothing is installed. */
class PackageIT {
    private static final String BASH = "usr/share/bash-completion/completions/usher";
    private static final String ZSH = "usr/share/zsh/vendor-completions";
    private static final String HOOK = "usr/lib/usher/lib/session-helper-hook";
    private static final String UNITS = "usr/lib/systemd/system";

    /** Has the function that the script gives bash answer as bash would, for the words behind the script. */
    private static final String TAB_IN_BASH = """
            source "$1"
            COMP_WORDS=("${@:2}") COMP_CWORD=$(($# - 2)) COMP_LINE="${*:2}"
            function=$(complete -p usher | sed 's/.* -F \\([^ ]*\\) .*/\\1/')
            "$function" 2>/dev/null   # compopt complains: no key was pressed
            printf '%s\\n' "${COMPREPLY[@]}"
            """;

    /**
     * Presses the tab key in a shell at a terminal, where the script lies in a folder of functions and usher is a
     * function that tells its arguments.
     */
    private static final String TAB_IN_ZSH = """
            zmodload zsh/zpty
            zpty shell 'TERM=dumb zsh -f -i'
            zpty -w shell "fpath=($1 \\$fpath); autoload -Uz compinit; compinit -D -u"
            zpty -w shell 'usher() { print -r -- "<$*>" }; print rea""dy'
            zpty -r shell output '*ready*'
            for line in $'broker pro\\t' $'broker update b1 --prio\\t'; do
              zpty -w shell "usher $line"
              zpty -r shell output '*<*>*'
              print -r -- "$output"
            done
            """;

    @TempDir
    private static Path folder;

    private static Path tree;

    @BeforeAll
    static void makeThePackages() throws Exception {
        assumeTrue(isThere("dpkg-deb"), "packages need dpkg-deb");
        Path script = Path.of(System.getProperty("usher.source"), "scripts", "package");
        List<String> command = new ArrayList<>(List.of(
                script.toString(), "--installation", System.getProperty("usher.home"), "--out", folder.toString()));
        if (isThere("rpmbuild")) {
            command.add("--rpm");
        }
        run(command.toArray(String[]::new));
        tree = folder.resolve("tree");
        run("dpkg-deb", "--extract", made(".deb").toString(), tree.toString());
    }

    @Test
    void bringsACommandThatStarts() throws Exception {
        assertThat(run(tree.resolve("usr/bin/usher").toString(), "--version"))
                .isEqualTo(run(System.getProperty("usher.home") + "/bin/usher", "--version"));
    }

    @Test
    void bringsTheSessionHelperForEveryUser() throws Exception {
        Path session = tree.resolve("usr/lib/usher/lib/session");

        assertThat(run("find", "-L", session.toString(), "-type", "f", "-perm", "755", "-printf", "%P\\n")
                        .lines())
                .containsExactlyInAnyOrder(
                        "usher-session",
                        "show-message",
                        "share-screen",
                        "check-channel",
                        "gnome/lock",
                        "gnome/screen",
                        "gnome/message");
        assertThat(session.resolve("usher-session").toRealPath())
                .as("where SELinux allows an entry point")
                .startsWith(tree.toRealPath().resolve("usr/libexec"));
        assertThat(run("find", session.toString(), "-perm", "644", "-printf", "%P\\n")
                        .lines())
                .contains("__main__.py", "usher_session/session.py", "tint2rc", "themes/Usher/openbox-3/themerc");
    }

    @Test
    void changesXrdpOnlyWhenItIsRemoved() throws Exception {
        Path host = folder.resolve("host");
        String before =
                "[Globals]\nDefaultWindowManager=startwm.sh\n[Security]\nAllowRootLogin=true\nMaxLoginRetry=4\n";
        Path sesman = Files.createDirectories(host.resolve("etc/xrdp")).resolve("sesman.ini");
        Files.writeString(sesman, before);
        String hook = tree.resolve(HOOK).toString();
        assertThat(run(hook, "installed", host.toString())).as("on a broker").isEmpty();
        assertThat(run(hook, "removing", host.toString())).as("on a broker").isEmpty();

        Files.writeString(Files.createDirectories(host.resolve("etc/usher")).resolve("agent.yaml"), """
                host: {id: h1, pool: office, endpoint: 'h1.example:3389'}
                brokers: ['127.0.0.1:7400']
                door: {listen: '0.0.0.0:3389'}
                """);
        assertThat(run(hook, "installed", host.toString())).contains("run 'usher host setup'", "log on as root");
        assertThat(sesman).hasContent(before);

        run(tree.resolve("usr/bin/usher").toString(), "host", "setup", "--root", host.toString());
        assertThat(run(hook, "installed", host.toString())).isEmpty();
        assertThat(sesman).content().contains("=" + tree.toRealPath() + "/usr/lib/usher/lib/session/usher-session\n");

        Files.writeString(sesman, Files.readString(sesman).replace("MaxLoginRetry=4", "MaxLoginRetry=2"));
        run(hook, "removing", host.toString());
        assertThat(sesman).hasContent(before.replace("MaxLoginRetry=4", "MaxLoginRetry=2"));
        assertThat(sesman.resolveSibling("usher-session.conf")).doesNotExist();
        assertThat(host.resolve("etc/usher/host-setup-needed")).exists();
    }

    @Test
    void callsTheHookAndOnlySuggestsXPrograms() throws Exception {
        String deb = made(".deb").toString();
        assertThat(run("dpkg-deb", "--info", deb, "postinst")).contains("/" + HOOK + " installed");
        assertThat(run("dpkg-deb", "--info", deb, "prerm")).contains("= remove ]; then\n  /" + HOOK + " removing");
        assertThat(run("dpkg-deb", "--field", deb, "Suggests")).contains("openbox", "tint2", "wmctrl", "gxmessage");
        assertThat(run("dpkg-deb", "--field", deb, "Depends", "Recommends")).doesNotContain("openbox", "x11", "xrdp");

        assumeTrue(isThere("rpmbuild"), "there is no rpmbuild");
        assertThat(run("rpm", "--query", "--scripts", "--package", made(".rpm").toString()))
                .contains("/" + HOOK + " installed", "-eq 0 ]; then\n  /" + HOOK + " removing");
    }

    @Test
    void movesTheGatewayToItsOwnUserBeforeItStarts() throws Exception {
        String hook = "usr/lib/usher/lib/gateway-user-hook";
        assertThat(tree.resolve(hook)).isExecutable();
        assertThat(run("dpkg-deb", "--info", made(".deb").toString(), "postinst"))
                .containsSubsequence("--no-create-home usher-gateway", hook, "deb-systemd-invoke start");

        assumeTrue(isThere("rpmbuild"), "there is no rpmbuild");
        assertThat(run("rpm", "--query", "--scripts", "--package", made(".rpm").toString()))
                .containsSubsequence("/sbin/nologin usher-gateway", hook, "systemctl start");
    }

    /** An archive counts only with the JDK and the folder that it was made with. */
    @Test
    void bringsTheClassListButNoArchive() {
        Path lib = tree.resolve("usr/lib/usher/lib");

        assertThat(lib.resolve("usher.classlist")).content().contains("io/usher/proto/v1/ListPoolsResponse\n");
        assertThat(lib.resolve("usher.jsa")).doesNotExist();
    }

    @Test
    void bringsTheNativeCodeOfItsOwnMachineAlone() throws Exception {
        Path lib = tree.resolve("usr/lib/usher/lib");
        boolean isArm = System.getProperty("os.arch").equals("aarch64");
        List<String> libraries = new ArrayList<>();
        try (Stream<Path> jars = Files.list(lib)) {
            for (Path jar :
                    jars.filter(file -> file.toString().endsWith(".jar")).toList()) {
                try (ZipFile open = new ZipFile(jar.toFile())) {
                    open.stream()
                            .map(ZipEntry::getName)
                            .filter(PackageIT::isNative)
                            .forEach(libraries::add);
                }
            }
        }
        try (Stream<Path> loose = Files.walk(lib.resolve("native"))) {
            loose.map(Path::toString).filter(PackageIT::isNative).forEach(libraries::add);
        }

        assertThat(libraries)
                .anyMatch(name -> name.contains("netty_transport_native_epoll"))
                .allMatch(name -> name.endsWith(".so"))
                .noneMatch(name -> name.contains(isArm ? "x86_64" : "aarch_64"));
    }

    private static boolean isNative(String file) {
        return file.matches(".*\\.(so|dylib|jnilib|dll)");
    }

    @Test
    void bringsAManualPageThatManFinds() throws Exception {
        assumeTrue(isThere("man"), "there is no man");

        assertThat(run("man", "--manpath=" + tree.resolve("usr/share/man"), "--warnings", "usher"))
                .contains("usher pool create", "--max-sessions-per-host=N")
                // As in "troff: FILE:12: warning: ..." and "warning [p 3, 1.2i]: ...". The help uses the word, too.
                .doesNotContainPattern("warning(:| \\[)");
    }

    @Test
    void bringsTheApiWithAllThatItImports() throws Exception {
        Path api = tree.resolve("usr/share/usher/proto");
        try (Stream<Path> files = Files.walk(api)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Matcher imported =
                        Pattern.compile("(?m)^import (?:public )?\"(.+)\";").matcher(Files.readString(file));
                while (imported.find()) {
                    assertThat(api.resolve(imported.group(1)))
                            .as(file.toString())
                            .exists();
                }
            }
        }
        assertThat(api.resolve("usher/v1/pool_service.proto")).exists();
        assertThat(api.resolve("google/rpc/error_details.proto")).exists();
    }

    @Test
    void putsTheSameFilesIntoTheRpm() throws Exception {
        assumeTrue(isThere("rpmbuild"), "there is no rpmbuild");
        String rpm = made(".rpm").toString();

        assertThat(run("rpm", "--query", "--list", "--package", rpm).lines())
                .contains(
                        "/usr/bin/usher",
                        "/usr/lib/usher/lib/usher-broker-node.jar",
                        "/usr/lib/systemd/system/usher-broker.service",
                        "/usr/share/man/man1/usher.1.gz",
                        "/usr/share/zsh/site-functions/_usher",
                        "/usr/share/usher/proto/usher/v1/pool_service.proto");
        assertThat(run("rpm", "--query", "--requires", "--package", rpm).lines())
                .anyMatch(need -> need.contains("java-25-headless or"))
                .noneMatch(need -> need.contains(".so"));
    }

    @Test
    void completesCommandsAndOptionsInBash() throws Exception {
        assertThat(tabInBash("usher", "broker", "pro")).isEqualTo("promote\n");
        assertThat(tabInBash("usher", "pool", "create", "--method", "round")).isEqualTo("round-robin\n");
    }

    @Test
    void completesCommandsAndOptionsInZshFromTheFirstTabOn() throws Exception {
        assumeTrue(isThere("zsh"), "there is no zsh");

        assertThat(run("zsh", "-f", "-c", TAB_IN_ZSH, "zsh", tree.resolve(ZSH).toString()))
                .contains("<broker promote>", "<broker update b1 --priority>")
                .doesNotContain("not found");
    }

    @Test
    void bringsUnitsThatSystemdUnderstands() throws Exception {
        assumeTrue(isThere("systemd-analyze"), "there is no systemd-analyze");
        // What every unit needs, and every machine has.
        Files.writeString(tree.resolve(UNITS).resolve("sysinit.target"), "[Unit]\nDescription=Start\n");

        // It warns of words that it does not know, and says nothing when all is well.
        assertThat(run(
                        "systemd-analyze",
                        "verify",
                        "--root=" + tree,
                        "usher-broker.service",
                        "usher-agent.service",
                        "usher-gateway.service"))
                .isEmpty();
    }

    @Test
    void bringsWhatMonitoringLoads() {
        assertThat(tree.resolve("usr/share/doc/usher/examples/usher-alerts.yml"))
                .isNotEmptyFile();
        assertThat(tree.resolve("usr/share/doc/usher/examples/usher-dashboard.json"))
                .isNotEmptyFile();
    }

    @Test
    void bringsEverythingThatItsPagesLinkTo() throws Exception {
        Path pages = tree.resolve("usr/share/doc/usher");
        List<Path> all = new ArrayList<>(List.of(pages.resolve("README.md")));
        try (Stream<Path> topics = Files.walk(pages.resolve("broker-node/docs"))) {
            topics.filter(file -> file.toString().endsWith(".md")).forEach(all::add);
        }
        for (Path page : all) {
            Matcher link = Pattern.compile("]\\(([^)#:\\s]+)[)#]").matcher(Files.readString(page));
            while (link.find()) {
                assertThat(page.resolveSibling(link.group(1)).normalize())
                        .as(page.toString())
                        .exists();
            }
        }
    }

    @Test
    void saysWhatIsNewInThisVersion() throws Exception {
        String notes = "usr/share/doc/usher/broker-node/docs/release-notes.md";
        assertThat(tree.resolve(notes)).content().contains("\n## 1.1.0\n");
        assertThat(run("zcat", tree.resolve("usr/share/doc/usher/changelog.gz").toString()))
                .startsWith("usher (1.1.0~SNAPSHOT) ")
                .contains(notes)
                .doesNotContain("@VERSION@", "@MAINTAINER@", "@DATE@");
    }

    @Test
    void putsTheSameIntoTheTarball() throws Exception {
        run("tar", "-xzf", made(".tar.gz").toString(), "-C", folder.toString());

        Path unpacked = folder.resolve("usher-1.1.0-SNAPSHOT");
        assertThat(unpacked.resolve("share/bash-completion/completions/usher"))
                .hasSameBinaryContentAs(tree.resolve(BASH));
        assertThat(unpacked.resolve("share/zsh/vendor-completions/_usher"))
                .hasSameBinaryContentAs(tree.resolve(ZSH).resolve("_usher"));
        assertThat(unpacked.resolve("share/systemd/usher-broker.service")).exists();
        assertThat(unpacked.resolve("INSTALL.txt")).exists();
        assertThat(unpacked.resolve("bin/usher")).isExecutable();
        assertThat(unpacked.resolve("lib/native")).isNotEmptyDirectory();
    }

    @Test
    void needrestartLeavesAgentsGatewaysAndXrdpAlone() throws Exception {
        String deb = made(".deb").toString();
        assertThat(run("dpkg-deb", "--info", deb, "conffiles")).contains("/etc/needrestart/conf.d/usher.conf");
        String exempt = """
                dpkg-deb --fsys-tarfile "$1" | tar -xO ./etc/needrestart/conf.d/usher.conf | perl -0 -e '
                  eval <STDIN> // die $@;
                  print join " ", grep { my $unit = $_; grep { $unit =~ $_ } keys %{$nrconf{override_rc}} }
                    map { "$_.service" } qw(usher-agent usher-broker usher-gateway xrdp xrdp-sesman)'
                """;
        assertThat(run("sh", "-c", exempt, "sh", deb))
                .isEqualTo("usher-agent.service usher-gateway.service xrdp.service xrdp-sesman.service");
    }

    private static String tabInBash(String... words) throws Exception {
        return run(Stream.concat(
                        Stream.of(
                                "bash",
                                "-c",
                                TAB_IN_BASH,
                                "bash",
                                tree.resolve(BASH).toString()),
                        Stream.of(words))
                .toArray(String[]::new));
    }

    private static boolean isThere(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /** The one package with this ending. */
    private static Path made(String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> found = files.filter(file -> file.toString().endsWith(ending))
                    .filter(file -> !file.getFileName().toString().startsWith("usher-host"))
                    .toList();
            assertThat(found).hasSize(1);
            return found.get(0);
        }
    }

    /** Runs a program, and returns all that it printed. */
    private static String run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("usher.build.jdk"));
        Path output = Files.createTempFile(folder, "output", ".txt");
        Process process = builder.redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES))
                    .as("%s ended", command[0])
                    .isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String text = Files.readString(output, StandardCharsets.UTF_8);
        assertThat(process.exitValue()).as(text).isZero();
        return text;
    }
}
