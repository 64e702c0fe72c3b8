package io.usher.node.agent.session;

import static io.usher.node.files.XrdpSettings.GLOBALS;

import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The two files that configure xrdp.
 *
 * @param xrdp xrdp.ini
 * @param sesman sesman.ini
 */
public record XrdpConfiguration(XrdpSettings xrdp, XrdpSettings sesman) {
    public static final String CHANNELS = "Channels";
    /** Leads from browser tabs to the session helper. */
    public static final String HELPER_CHANNEL = "usher";

    /** Reads those of a machine. A missing file counts as empty. */
    public static XrdpConfiguration read(Path root) throws IOException {
        return new XrdpConfiguration(read(root, "xrdp.ini"), read(root, "sesman.ini"));
    }

    private static XrdpSettings read(Path root, String name) throws IOException {
        Path file = root.resolve("etc/xrdp").resolve(name);
        return XrdpSettings.parse(Files.exists(file) ? SesmanFile.read(file) : "");
    }

    /** Returns the session types that connect to an address of the client's choice, such as vnc-any. */
    public List<String> openProxies() {
        return xrdp.sections().stream()
                .filter(section -> xrdp.get(section, "ip").orElse("").matches("(?i)ask.*"))
                .toList();
    }

    public boolean listensOnlyOnLoopback() {
        return Pattern.compile("[,\\s]+")
                .splitAsStream(xrdp.get(GLOBALS, "port").orElse(""))
                .allMatch(port -> port.matches("tcp://(\\.|127\\.[0-9.]+):[0-9]+|tcp6://(\\.|\\{::1}):[0-9]+"));
    }

    /** Returns runtime_user or runtime_group, as which xrdp runs. */
    public Optional<String> runtime(String key) {
        return xrdp.get(GLOBALS, key).filter(name -> !name.isEmpty());
    }

    /** Returns the group to which users must belong, if the host has it. */
    public Optional<String> userGroup() {
        return sesman.get("Security", "TerminalServerUsers").filter(name -> !name.isEmpty());
    }

    /** Whether xrdp admits nobody if that group is missing. */
    public boolean requiresUserGroup() {
        return sesman.isTrue("Security", "AlwaysGroupCheck");
    }

    public boolean allowsFuse() {
        return !sesman.isFalse("Chansrv", "EnableFuseMount");
    }

    /** Whether no setting turns a channel off, for any session type. */
    public boolean allowsChannel(String name) {
        return !xrdp.isFalse(GLOBALS, "allow_channels")
                && !xrdp.isFalse(CHANNELS, name)
                && xrdp.sections().stream().noneMatch(type -> xrdp.isFalse(type, "channel." + name));
    }

    /** The helper's channel would be a way around such a restriction. */
    public boolean restrictsClipboard() {
        return !xrdp.isTrue(CHANNELS, "cliprdr")
                || !allowsChannel("cliprdr")
                || Stream.of("RestrictInboundClipboard", "RestrictOutboundClipboard")
                        .flatMap(key -> sesman.get("Security", key).stream())
                        .anyMatch(value -> !value.matches("(?i)(none|false|no|off|0)?"));
    }
}
