package io.usher.node.command.setup;

import static io.usher.node.files.XrdpSettings.GLOBALS;

import io.usher.node.agent.health.XrdpKey;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.system.SystemPrograms;
import io.usher.node.command.system.SystemdUnit;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;

/**
 * The files that make xrdp's session manager start the session helper in place of the desktop.
 *
 * @param helper entry point of the session helper
 */
public record SesmanFiles(MachineFolders folders, SystemPrograms programs, Path helper) {
    private static final String ENTRY_POINT = "session/usher-session";
    private static final String SECURITY = "Security";
    private static final String DEFAULT_WM = "DefaultWindowManager";
    private static final String USER_WM = "UserWindowManager";
    private static final String ENABLE_USER_WM = "EnableUserWindowManager";
    private static final String ALTERNATE_SHELL = "AllowAlternateShell";
    private static final String ROOT_LOGIN = "AllowRootLogin";
    private static final String SOCKET_GROUP = "SessionSockdirGroup";
    private static final String FALSE = "false";
    /** What sesman starts if its file names nothing. */
    private static final String DEFAULT_SCRIPT = "startwm.sh";

    private static final String DESKTOP = "desktop=";
    private static final String USER_DESKTOP = "user-desktop=";

    public static SesmanFiles of(MachineFolders folders, SystemPrograms programs) {
        return new SesmanFiles(folders, programs, InstalledFiles.inLib(ENTRY_POINT));
    }

    Path file() {
        return folders.etc("xrdp").resolve("sesman.ini");
    }

    /** Tells the helper what "the desktop" is. */
    private Path helperFile() {
        return folders.etc("xrdp").resolve("usher-session.conf");
    }

    /** The steps that put the helper in place; none on a machine without a session manager. */
    List<SetupStep> install() {
        return Files.exists(file()) ? List.of(new WriteHelperFile(), new StartHelper(), new Reload()) : List.of();
    }

    /** The same after an upgrade, which may have put back the package's sesman.ini: the desktop stays as it is. */
    List<SetupStep> reinstall() {
        return List.of(new StartHelper(), new Reload());
    }

    /** The steps that undo it. The helper's file goes last: while it exists, there is something left to do. */
    public List<SetupStep> uninstall() {
        if (!Files.exists(file())) {
            return Files.exists(helperFile()) ? List.of(new DeleteHelperFile()) : List.of();
        }
        return Files.exists(helperFile()) || !restored().equals(settings())
                ? List.of(new Restore(), new Reload(), new DeleteHelperFile())
                : List.of();
    }

    private XrdpSettings settings() {
        return XrdpSettings.parse(SystemFiles.read(file()));
    }

    private static boolean isHelper(String windowManager) {
        return windowManager.endsWith("/" + ENTRY_POINT);
    }

    private static boolean startsHelper(XrdpSettings settings) {
        return settings.get(GLOBALS, DEFAULT_WM).filter(SesmanFiles::isHelper).isPresent();
    }

    private static boolean startsUserScript(XrdpSettings settings) {
        return settings.isTrue(GLOBALS, ENABLE_USER_WM);
    }

    /** The file without Usher's changes, and with all others. */
    private XrdpSettings restored() {
        XrdpSettings restored = XrdpKey.restore(settings(), XrdpKey.OF_SESMAN)
                .restore(GLOBALS, DEFAULT_WM, SesmanFiles::isHelper)
                .restore(GLOBALS, ENABLE_USER_WM, FALSE::equalsIgnoreCase)
                .restore(SECURITY, ROOT_LOGIN, FALSE::equalsIgnoreCase)
                .restore(SECURITY, ALTERNATE_SHELL, FALSE::equalsIgnoreCase);
        if (!startsHelper(restored)) {
            return restored;
        }
        // The helper was entered by hand, or the comment with the former line was removed.
        String desktop = helperSetting(DESKTOP)
                .filter(script -> !script.isEmpty() && !isHelper(script))
                .orElse(DEFAULT_SCRIPT);
        return restored.with(GLOBALS, DEFAULT_WM, Optional.of(desktop));
    }

    private Optional<String> helperSetting(String prefix) {
        return (Files.exists(helperFile()) ? SystemFiles.read(helperFile()) : "")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .reduce((first, last) -> last);
    }

    private CommandFailedException refused(String why, String toDo) {
        return new CommandFailedException(ExitCode.CONFLICT, "cannot set up the session helper", why, toDo);
    }

    /** Comes first, so that no session starts the helper before it can know the desktop. */
    private final class WriteHelperFile implements SetupStep {
        @Override
        public String what() {
            return "tell the session helper which script starts the desktop, in " + helperFile();
        }

        @Override
        public List<String> details() {
            return wanted().stream().map(SystemFiles::decode).toList();
        }

        @Override
        public void check() {
            XrdpSettings before = restored();
            for (String key : List.of(DEFAULT_WM, USER_WM)) {
                if (before.get(GLOBALS, key).orElse("").startsWith("$")) {
                    throw refused(
                            key + " in " + file() + " is an environment variable of xrdp-sesman",
                            "write the script's path there, and run the command again");
                }
            }
        }

        @Override
        public boolean isDone() {
            return wanted().equals(List.of(
                    helperSetting(DESKTOP).map(DESKTOP::concat).orElse(""),
                    helperSetting(USER_DESKTOP).map(USER_DESKTOP::concat).orElse("")));
        }

        @Override
        public void run() {
            SystemFiles.writePublic(helperFile(), String.join("\n", wanted()) + "\n");
        }

        /** What an administrator has entered here stays, unless sesman.ini has been edited to take precedence. */
        private List<String> wanted() {
            XrdpSettings present = settings();
            XrdpSettings before = restored();
            String desktop = helperSetting(DESKTOP)
                    .filter(script -> startsHelper(present))
                    .orElseGet(() -> resolve(before.get(GLOBALS, DEFAULT_WM).orElse("")));
            String userDesktop = helperSetting(USER_DESKTOP)
                    .filter(script -> startsHelper(present) && !startsUserScript(present))
                    .orElseGet(() -> startsUserScript(before)
                            ? before.get(GLOBALS, USER_WM).orElse("")
                            : "");
            return List.of(DESKTOP + desktop, USER_DESKTOP + userDesktop);
        }

        /** xrdp looks for a relative name in /etc/xrdp; Red Hat's build keeps its scripts in /usr/libexec/xrdp. */
        private String resolve(String script) {
            String name = script.isEmpty() ? DEFAULT_SCRIPT : script;
            if (name.startsWith("/")) {
                return name;
            }
            boolean isRedHat =
                    Files.exists(folders.root().resolve("usr/libexec/xrdp").resolve(DEFAULT_SCRIPT));
            return (isRedHat ? "/usr/libexec/xrdp/" : "/etc/xrdp/") + name;
        }
    }

    private final class StartHelper implements SetupStep {
        /** Without its packages the helper starts only desktops, and applications still need the alternate shell. */
        private final boolean isComplete = new HelperPackages(programs).areSufficient();

        @Override
        public String what() {
            return "let xrdp start the session helper and refuse root, in " + file();
        }

        @Override
        public List<String> details() {
            List<String> all = List.of(
                    DEFAULT_WM + "=" + helper,
                    ENABLE_USER_WM + "=" + FALSE,
                    ROOT_LOGIN + "=" + FALSE,
                    ALTERNATE_SHELL + "=" + FALSE);
            return isComplete ? all : all.subList(0, 3);
        }

        @Override
        public void check() {
            if (!settings().hasSection(GLOBALS)) {
                throw refused(
                        file() + " has no section [" + GLOBALS + "] that xrdp can read",
                        "restore the file of xrdp's package, or save it as UTF-8, and run the command again");
            }
            // If a user cannot run it, sesman gives that user an xterm in place of the desktop.
            for (Path path = helper;
                    path != null && path.startsWith(folders.root()) && !path.equals(folders.root());
                    path = path.getParent()) {
                if (!isOpenToAll(path)) {
                    throw refused(
                            "users cannot run " + helper + ", because " + path + " is missing or not accessible to"
                                    + " them",
                            "install Usher where all users can read it, and run the command from there");
                }
            }
        }

        private boolean isOpenToAll(Path path) {
            try {
                return Files.exists(path)
                        && Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_EXECUTE);
            } catch (IOException e) {
                throw WrittenConfiguration.failed(path, e);
            }
        }

        @Override
        public boolean isDone() {
            return wanted().equals(settings());
        }

        @Override
        public void run() {
            SystemFiles.write(file(), wanted().text(), file());
        }

        private XrdpSettings wanted() {
            XrdpSettings wanted = XrdpKey.correct(restored(), XrdpKey.OF_SESMAN)
                    .override(GLOBALS, DEFAULT_WM, SystemFiles.encode(helper.toString()))
                    .override(GLOBALS, ENABLE_USER_WM, FALSE);
            if (wanted.isTrue(SECURITY, ROOT_LOGIN)) {
                wanted = wanted.override(SECURITY, ROOT_LOGIN, FALSE);
            }
            // Like the group in xrdp.ini, this is never undone.
            Optional<String> group = new XrdpFiles(folders, programs).files().runtime("runtime_group");
            if (group.isPresent() && !group.equals(wanted.get(SECURITY, SOCKET_GROUP))) {
                wanted = wanted.with(SECURITY, SOCKET_GROUP, group);
            }
            return isComplete ? wanted.override(SECURITY, ALTERNATE_SHELL, FALSE) : wanted;
        }
    }

    private final class Restore implements SetupStep {
        @Override
        public String what() {
            return "let xrdp start the desktop itself again: restore the former values in " + file();
        }

        @Override
        public boolean isDone() {
            return restored().equals(settings());
        }

        @Override
        public void run() {
            SystemFiles.write(file(), restored().text(), file());
        }
    }

    /** A restart would make sesman forget its sessions, and Debian's unit has no ExecReload. */
    private final class Reload implements SetupStep {
        private final SystemdUnit unit = new SystemdUnit("xrdp-sesman.service", programs);

        @Override
        public String what() {
            return unit.isManaged(folders.root())
                    ? "let xrdp-sesman read " + file() + " again; sessions stay open"
                    : "skip the reload, since systemd does not manage xrdp-sesman: send it SIGHUP yourself";
        }

        /** Nothing shows whether it has read the file, and reading it once more does no harm. */
        @Override
        public boolean isDone() {
            return false;
        }

        @Override
        public void run() {
            if (unit.isManaged(folders.root())) {
                unit.hangUp();
            }
        }
    }

    private final class DeleteHelperFile implements SetupStep {
        @Override
        public String what() {
            return "delete " + helperFile();
        }

        @Override
        public boolean isDone() {
            return !Files.exists(helperFile());
        }

        @Override
        public void run() {
            SystemFiles.delete(helperFile());
        }
    }
}
