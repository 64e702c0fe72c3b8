package io.usher.node.agent.health;

import com.google.common.collect.ImmutableMap;
import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.agent.logon.XrdpExtras;
import io.usher.node.agent.logon.XrdpGraphics;
import io.usher.node.agent.print.Printer;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionScripts;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.XIdleTime;
import io.usher.node.agent.session.XrdpConfiguration;
import io.usher.node.agent.session.XrdpPorts;
import io.usher.proto.v1.HostCheckResult.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What an xrdp host offers beyond a logon. Nothing here affects its health. */
public record XrdpFeatures(XrdpExtras extras, HelperSetup helper, SessionSource sessions) {

    private static final BoundedCommand BRIEF = new BoundedCommand(Duration.ofSeconds(2), 64 << 10);

    /** Returns the checks of this machine's xrdp, beside those of its RDP port. */
    public static HostChecks.OfKind withChecks(List<HealthCheck> ofPort, SessionSource sessions, Duration interval) {
        HelperSetup helper = HelperSetup.ofThisMachine();
        List<HealthCheck> checks = new ArrayList<>(ofPort);
        checks.add(SesmanCheck.of(
                new XrdpPorts()::sesmanAddresses, () -> sessions.xrdp().hasSessionManager(), interval));
        SetupCheck.of(SetupCheck.MARKER, helper::isStartedByXrdp, interval).ifPresent(checks::add);
        checks.add(RestartCheck.of(() -> sessions.xrdp().daemons(), interval));
        return new HostChecks.OfKind(checks, new XrdpFeatures(new XrdpExtras(Path.of("/")), helper, sessions).parts());
    }

    /** Returns parts that can run side by side, by name. Each blocks while it reads files and runs programs. */
    Map<String, Supplier<List<Step>>> parts() {
        return ImmutableMap.of(
                "features",
                () -> withFiles(this::steps),
                TabChannelCheck.NAME,
                () -> withFiles(files -> List.of(TabChannelCheck.of(files))));
    }

    private List<Step> withFiles(Function<XrdpConfiguration, List<Step>> part) {
        try {
            return part.apply(XrdpConfiguration.read(extras.root()));
        } catch (IOException e) {
            return List.of(HostChecks.warning(
                    XrdpSettingsCheck.NAME, "cannot read them: " + e.getMessage(), "check the files in /etc/xrdp"));
        }
    }

    private List<Step> steps(XrdpConfiguration files) {
        List<Step> steps = new ArrayList<>(List.of(
                version(),
                codec(files),
                feature("applications", helper.problem()),
                files.allowsChannel("rdpsnd") ? sound() : feature("sound", Optional.of("allow rdpsnd in xrdp.ini")),
                feature(
                        "files",
                        unless(extras.hasFuse(), "install fuse3, and give a container /dev/fuse")
                                .or(() -> unless(files.allowsFuse(), "remove EnableFuseMount from sesman.ini"))),
                PrintCheck.of(new Printer(Duration.ofSeconds(1))),
                feature("idle timeout", unless(helper.has(XIdleTime.PROGRAM), "install " + XIdleTime.PROGRAM)),
                feature("screen sharing", sharingProblem())));
        steps.addAll(XrdpSettingsCheck.steps(files, XrdpFeatures::isGroup));
        List<Integer> orphans =
                sessions.xrdp().orphans().values().stream().sorted().toList();
        if (!orphans.isEmpty()) {
            steps.add(HostChecks.warning(
                    "desktops",
                    "xrdp-sesman was restarted, and cannot reconnect users to the displays " + orphans,
                    "each is ended when its user logs on again, or an hour after its last client"));
        }
        return steps;
    }

    /** Desktops work with each, so a lesser one is no cause for a warning. */
    private Step codec(XrdpConfiguration files) {
        try {
            XrdpGraphics graphics = XrdpGraphics.of(extras.root(), files);
            String advice =
                    graphics.advice().map(text -> "; for H.264, " + text).orElse("");
            return HostChecks.ok("codec", graphics.codec().words() + advice);
        } catch (IOException e) {
            return HostChecks.warning("codec", "cannot read " + e.getMessage(), "check xrdp's installation");
        }
    }

    private Step sound() {
        if (!extras.hasSound()) {
            return feature(
                    "sound", Optional.of("with xrdp 0.10 or newer, install pipewire-audio and pipewire-module-xrdp"));
        }
        return RealtimeKit.sound(BRIEF::failureOf);
    }

    private static boolean isGroup(String name) {
        try {
            return BRIEF.failureOf(List.of("getent", "group", "--", name)).isEmpty();
        } catch (SessionSourceException e) {
            // Only a group in a directory service is slow to list, or too long.
            return true;
        }
    }

    private static Step version() {
        try {
            return HostChecks.ok(
                    "xrdp version",
                    BRIEF.run(List.of("xrdp", "--version")).lines().findFirst().orElse(""));
        } catch (SessionSourceException e) {
            return HostChecks.warning("xrdp version", String.valueOf(e.getMessage()), "put xrdp on the agent's PATH");
        }
    }

    private static Optional<String> sharingProblem() {
        try {
            String missing = BRIEF.run(
                            List.of(SessionScripts.installed("share-screen").toString(), "--missing"))
                    .strip();
            return unless(missing.isEmpty(), "install " + missing);
        } catch (SessionSourceException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> unless(boolean isAvailable, String remedy) {
        return isAvailable ? Optional.empty() : Optional.of(remedy);
    }

    private static Step feature(String name, Optional<String> remedy) {
        return remedy.map(text -> HostChecks.warning(name, "not available", text))
                .orElseGet(() -> HostChecks.ok(name, "available"));
    }
}
