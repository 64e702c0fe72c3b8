package io.usher.node.agent.health;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionScripts;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.XrdpConfiguration;
import io.usher.proto.v1.HostCheckResult.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Tries the channel that carries the files and printouts of browser tabs, for {@code usher host check}. */
final class TabChannelCheck {
    static final String NAME = "tab channel";

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private TabChannelCheck() {}

    /** Blocks while the installed xrdp-chansrv runs: without privileges, and apart from the sockets of sessions. */
    static Step of(XrdpConfiguration files) {
        if (files.restrictsClipboard()) {
            return unavailable("xrdp restricts the clipboard", "block transfers in the resource instead, and ");
        }
        if (!files.xrdp().isTrue(XrdpConfiguration.CHANNELS, XrdpConfiguration.HELPER_CHANNEL)
                || !files.allowsChannel(XrdpConfiguration.HELPER_CHANNEL)) {
            return unavailable("xrdp.ini does not allow it", "remove any usher=false there, and ");
        }
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            return HostChecks.ok(NAME, "allowed; not tried, since that needs systemd");
        }
        try {
            return new BoundedCommand(LIMIT, 64 << 10)
                    .failureOf(List.of(
                            "systemd-run",
                            "--quiet",
                            "--collect",
                            "--pipe",
                            "--property=DynamicUser=yes",
                            "--property=TemporaryFileSystem=/run/xrdp:mode=1777",
                            "--property=RuntimeMaxSec=" + LIMIT.toSeconds(),
                            SessionScripts.installed("check-channel").toString()))
                    .map(TabChannelCheck::broken)
                    .orElse(HostChecks.ok(NAME, "xrdp-chansrv answers"));
        } catch (SessionSourceException e) {
            return broken(String.valueOf(e.getMessage()));
        }
    }

    private static Step unavailable(String why, String first) {
        return HostChecks.warning(NAME, "tabs get no downloads or printouts: " + why, first + XrdpSettingsCheck.SET_UP);
    }

    private static Step broken(String why) {
        return HostChecks.warning(
                NAME, "tabs may get no downloads or printouts: " + why, "install an Usher that supports this xrdp");
    }
}
