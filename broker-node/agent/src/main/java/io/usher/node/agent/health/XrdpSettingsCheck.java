package io.usher.node.agent.health;

import static io.usher.node.files.XrdpSettings.GLOBALS;

import io.usher.node.agent.session.XrdpConfiguration;
import io.usher.node.files.XrdpSettings;
import io.usher.proto.v1.HostCheckResult.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares xrdp's files with what Usher relies on. */
public final class XrdpSettingsCheck {
    private static final Logger LOG = LoggerFactory.getLogger(XrdpSettingsCheck.class);

    static final String NAME = "xrdp settings";
    static final String SET_UP = "run 'usher host setup' on the host";

    private final XrdpConfiguration files;
    private final XrdpSettings xrdp;
    private final XrdpSettings sesman;
    private final List<Step> steps = new ArrayList<>();

    private XrdpSettingsCheck(XrdpConfiguration files) {
        this.files = files;
        this.xrdp = files.xrdp();
        this.sesman = files.sesman();
    }

    /** Logs what is wrong on this machine, without waiting for a directory service. */
    public static void logWarnings() {
        try {
            steps(XrdpConfiguration.read(Path.of("/")), group -> true).stream()
                    .filter(step -> step.getResult() == Step.Result.RESULT_WARNING)
                    .forEach(step -> LOG.warn("{}; {}", step.getDetail(), step.getRemedy()));
        } catch (IOException e) {
            LOG.warn("cannot read xrdp's settings: {}", e.getMessage());
        }
    }

    /** @param isGroup whether the host knows a group of that name */
    static List<Step> steps(XrdpConfiguration files, Predicate<String> isGroup) {
        XrdpSettingsCheck check = new XrdpSettingsCheck(files);
        check.fixedKeys("xrdp.ini", files.xrdp(), XrdpKey.OF_XRDP);
        check.fixedKeys("sesman.ini", files.sesman(), XrdpKey.OF_SESMAN);
        check.exposure();
        check.runtimeGroup();
        check.sessionType();
        check.timeouts();
        check.userGroup(isGroup);
        return check.steps.isEmpty() ? List.of(HostChecks.ok(NAME, "as Usher needs them")) : check.steps;
    }

    private void fixedKeys(String name, XrdpSettings file, List<XrdpKey> keys) {
        for (XrdpKey key : keys) {
            if (!key.isRightIn(file)) {
                warn("without " + key.name() + "=" + key.value() + " in " + name + ", " + key.otherwise(), SET_UP);
            }
        }
    }

    private void exposure() {
        if (sesman.isTrue("Security", "AllowRootLogin")) {
            warn("xrdp lets clients log on as root", SET_UP);
        }
        if (!files.openProxies().isEmpty()) {
            warn(
                    "xrdp lets clients connect to other machines (" + String.join(", ", files.openProxies()) + ")",
                    SET_UP);
        }
        if (!files.listensOnlyOnLoopback()) {
            warn("port in xrdp.ini lets clients bypass the agent", "set port=tcp://127.0.0.1:3390, and restart xrdp");
        }
        if (xrdp.get(GLOBALS, "security_layer").filter("tls"::equalsIgnoreCase).isEmpty()) {
            warn("xrdp accepts clients without TLS", "set security_layer=tls in xrdp.ini");
        }
        if (!xrdp.get(GLOBALS, "tls_pms_log_file").orElse("").isEmpty()) {
            warn("xrdp writes the keys of all connections to a file", "remove tls_pms_log_file from xrdp.ini");
        }
    }

    private void runtimeGroup() {
        Optional<String> group = files.runtime("runtime_group");
        if (files.runtime("runtime_user").isEmpty() || group.isEmpty()) {
            warn(
                    "without runtime_user and runtime_group in xrdp.ini, xrdp 0.10.7 and later do not start",
                    "create the system account xrdp if it is missing, and " + SET_UP);
        } else if (!group.equals(sesman.get("Security", "SessionSockdirGroup"))) {
            warn("SessionSockdirGroup in sesman.ini is not " + group.get() + ", so xrdp may reach no desktop", SET_UP);
        }
    }

    /** Browser tabs name none, so they get the one that xrdp chooses. */
    private void sessionType() {
        Optional<String> type = xrdp.get(GLOBALS, "autorun")
                .filter(xrdp::hasSection)
                .or(() -> xrdp.sections().stream()
                        .filter(section -> !section.matches("(?i)Globals|Logging|LoggingPerLogger|Channels"))
                        .findFirst());
        if (type.filter(this::startsUsersOwnDesktop).isEmpty()) {
            warn(
                    "xrdp's default session type, " + type.orElse("none") + ", does not start the user's own desktop",
                    "in xrdp.ini, set autorun to a section with username=ask, password=ask and port=-1");
        }
    }

    private boolean startsUsersOwnDesktop(String type) {
        return xrdp.get(type, "username").orElse("").startsWith("ask")
                && xrdp.get(type, "password").orElse("").startsWith("ask")
                && xrdp.get(type, "port").equals(Optional.of("-1"));
    }

    private void timeouts() {
        for (String key : List.of("KillDisconnected", "IdleTimeLimit")) {
            if (sesman.isTrue("Sessions", key)) {
                warn(
                        key + " in sesman.ini overrules the pool's timeouts, without a warning to the user",
                        "remove that key, and set the timeout in the pool");
            }
        }
    }

    private void userGroup(Predicate<String> isGroup) {
        Optional<String> group = files.userGroup().filter(isGroup);
        if (group.isPresent()) {
            steps.add(HostChecks.ok(NAME, "only members of the group " + group.get() + " can log on"));
        } else if (files.requiresUserGroup()) {
            warn(
                    "nobody can log on, since the group that TerminalServerUsers in sesman.ini names does not exist",
                    "create the group with its members, or set AlwaysGroupCheck=false");
        }
    }

    private void warn(String detail, String remedy) {
        steps.add(HostChecks.warning(NAME, detail, remedy));
    }
}
