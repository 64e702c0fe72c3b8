package io.usher.node.command.setup;

import static io.usher.node.agent.session.XrdpConfiguration.CHANNELS;
import static io.usher.node.agent.session.XrdpConfiguration.HELPER_CHANNEL;
import static io.usher.node.files.XrdpSettings.GLOBALS;

import io.usher.node.agent.health.XrdpKey;
import io.usher.node.agent.session.XrdpConfiguration;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.NewJoinToken;
import io.usher.node.command.system.SystemPrograms;
import io.usher.node.command.system.SystemdUnit;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * xrdp's settings on this machine. Behind an agent it listens on loopback only, so that all clients come through the
 * agent's port, and always with TLS.
 */
public record XrdpFiles(MachineFolders folders, SystemPrograms programs) {
    /** Where the agent expects xrdp unless it is told otherwise. */
    private static final Map<String, String> BEHIND_AGENT =
            Map.of("port", "tcp://127.0.0.1:3390", "security_layer", "tls");

    private static final String USER = "xrdp";
    /** On Debian its members may read the key of the machine's certificate, which xrdp uses. */
    private static final String KEY_READERS = "ssl-cert";

    private Path settings() {
        return folders.etc("xrdp").resolve("xrdp.ini");
    }

    /** As xrdp.ini was before. */
    private Path copy() {
        return folders.etc("xrdp").resolve("xrdp.ini.before-usher");
    }

    /** Puts it behind the agent. */
    SetupStep moveAway() {
        return new SetupStep() {
            @Override
            public String what() {
                return "move xrdp behind the agent: port=" + BEHIND_AGENT.get("port") + " and security_layer=tls in "
                        + settings() + " (before: " + copy() + ")"
                        + (mayReadKey() ? "" : ", and user xrdp into group " + KEY_READERS);
            }

            @Override
            public void check() {
                requireXrdp();
            }

            @Override
            public boolean isDone() {
                return isBehindAgent();
            }

            @Override
            public void run() {
                putBehindAgent();
            }
        };
    }

    private boolean isBehindAgent() {
        XrdpSettings present = read(settings());
        return mayReadKey()
                && (!unit().isManaged(folders.root()) || unit().isRunningWith(settings()))
                && BEHIND_AGENT.entrySet().stream()
                        .allMatch(
                                wanted -> present.get(GLOBALS, wanted.getKey()).equals(Optional.of(wanted.getValue())));
    }

    private void putBehindAgent() {
        XrdpSettings moved = read(settings());
        if (!Files.exists(copy())) {
            write(copy(), moved);
        }
        write(settings(), behindAgent(moved));
        if (!mayReadKey()) {
            programs.run("usermod", "-aG", KEY_READERS, USER);
        }
        restart();
    }

    private static XrdpSettings behindAgent(XrdpSettings present) {
        XrdpSettings moved = present;
        for (Map.Entry<String, String> wanted : new TreeMap<>(BEHIND_AGENT).entrySet()) {
            moved = moved.with(GLOBALS, wanted.getKey(), Optional.of(wanted.getValue()));
        }
        return moved;
    }

    /** Makes it reachable as it was before. Other settings that were changed since then stay. */
    public SetupStep moveBack() {
        return new SetupStep() {
            private boolean needsRestart;

            @Override
            public String what() {
                return "let xrdp accept clients directly again, on the port in " + copy();
            }

            @Override
            public boolean isDone() {
                return !Files.exists(copy()) || !Files.exists(settings());
            }

            @Override
            public void run() {
                XrdpSettings before = read(copy());
                XrdpSettings back = read(settings());
                for (String key : new TreeMap<>(BEHIND_AGENT).keySet()) {
                    back = back.with(GLOBALS, key, before.get(GLOBALS, key));
                }
                write(settings(), back);
                needsRestart = !unit().isManaged(folders.root());
                if (!needsRestart) {
                    restart();
                }
                SystemFiles.delete(copy());
            }

            @Override
            public Optional<String> leftToDo() {
                return needsRestart
                        ? Optional.of("its settings are restored; restart it, since systemd does not manage it")
                        : Optional.empty();
            }
        };
    }

    /** The step that disables session types such as vnc-any, if there are any. */
    List<SetupStep> disableProxies() {
        return edit("disable the session types that connect to any address", present -> {
            XrdpSettings closed = present;
            for (String section : files().openProxies()) {
                closed = closed.disable(section);
            }
            return closed;
        });
    }

    /** The step that undoes it, if there is anything to undo. */
    public List<SetupStep> restoreProxies() {
        return edit("enable the session types that Usher disabled", XrdpSettings::enableAll);
    }

    /** The step that lets browser tabs reach the session helper, unless the administrator has decided otherwise. */
    List<SetupStep> allowHelperChannel() {
        if (!Files.exists(settings()) || files().restrictsClipboard()) {
            return removeHelperChannel();
        }
        return edit(
                "allow the channel for files and printouts of browser tabs",
                present -> present.get(CHANNELS, HELPER_CHANNEL).isPresent()
                        ? present
                        : present.override(CHANNELS, HELPER_CHANNEL, "true"));
    }

    /** The step that undoes it, if there is anything to undo. */
    public List<SetupStep> removeHelperChannel() {
        return edit(
                "remove the channel for files and printouts of browser tabs",
                present -> present.restore(CHANNELS, HELPER_CHANNEL, "true"::equals));
    }

    /** The step that sets the other keys that Usher relies on, if any is wrong. */
    List<SetupStep> correctKeys() {
        return edit("set the keys that Usher relies on", present -> {
            XrdpSettings corrected = XrdpKey.correct(present, XrdpKey.OF_XRDP);
            // An upgrade of xrdp may have replaced the file. The running xrdp still has the right port.
            if (Files.exists(copy()) && !files().listensOnlyOnLoopback()) {
                corrected = behindAgent(corrected);
            }
            return withRuntimeAccount(corrected);
        });
    }

    /** The step that undoes it, if there is anything to undo. */
    public List<SetupStep> restoreKeys() {
        return edit("restore the keys that Usher relied on", present -> XrdpKey.restore(present, XrdpKey.OF_XRDP));
    }

    /**
     * xrdp 0.10.7 does not start without these keys, and its own do not reach a file that Usher has edited. Older
     * versions ignore them. They are never undone, since xrdp goes on needing them.
     */
    private XrdpSettings withRuntimeAccount(XrdpSettings present) {
        Path accounts = folders.etc("passwd");
        XrdpSettings changed = present;
        if (Files.exists(accounts)
                && SystemFiles.read(accounts).lines().anyMatch(line -> line.startsWith(USER + ":"))) {
            for (String key : List.of("runtime_group", "runtime_user")) {
                changed = changed.with(GLOBALS, key, files().runtime(key).or(() -> Optional.of(USER)));
            }
        }
        return changed;
    }

    XrdpConfiguration files() {
        try {
            return XrdpConfiguration.read(folders.root());
        } catch (IOException e) {
            throw WrittenConfiguration.failed(settings(), e);
        }
    }

    private List<SetupStep> edit(String what, UnaryOperator<XrdpSettings> change) {
        SetupStep step = new SetupStep() {
            @Override
            public String what() {
                return what + ", in " + settings();
            }

            @Override
            public boolean isDone() {
                return !Files.exists(settings())
                        || change.apply(read(settings())).equals(read(settings()));
            }

            // xrdp reads session types for each client. A newer file would make a repeated join restart it.
            @Override
            public void run() {
                try {
                    FileTime modified = Files.getLastModifiedTime(settings());
                    write(settings(), change.apply(read(settings())));
                    Files.setLastModifiedTime(settings(), modified);
                } catch (IOException e) {
                    throw WrittenConfiguration.failed(settings(), e);
                }
            }
        };
        return step.isDone() ? List.of() : List.of(step);
    }

    private void requireXrdp() {
        if (!Files.exists(settings())) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "xrdp is not installed on this machine",
                    settings() + " does not exist",
                    "install it with a desktop, as with '" + NewJoinToken.HOST_INSTALL_COMMAND
                            + "', and run the command again");
        }
    }

    /** The session manager restarts with it, and forgets its sessions; their programs keep running. */
    private void restart() {
        if (!unit().isManaged(folders.root())) {
            throw new CommandFailedException(
                    ExitCode.PARTLY_DONE,
                    "xrdp has its new settings, but has not read them",
                    "systemd does not manage it on this machine",
                    "restart xrdp and run this command again");
        }
        unit().restart(true);
    }

    private SystemdUnit unit() {
        return new SystemdUnit("xrdp.service", programs);
    }

    /** Also true on distributions that have no such group. */
    private boolean mayReadKey() {
        Path groups = folders.etc("group");
        try {
            return !Files.exists(groups)
                    || Files.readAllLines(groups).stream()
                            .filter(line -> line.startsWith(KEY_READERS + ":"))
                            .allMatch(line -> Arrays.asList(line.substring(line.lastIndexOf(':') + 1)
                                            .split(","))
                                    .contains(USER));
        } catch (IOException e) {
            throw WrittenConfiguration.failed(groups, e);
        }
    }

    private static XrdpSettings read(Path file) {
        return XrdpSettings.parse(SystemFiles.read(file));
    }

    private void write(Path file, XrdpSettings content) {
        SystemFiles.write(file, content.text(), settings());
    }
}
