package io.usher.node.agent.health;

import static io.usher.node.files.XrdpSettings.GLOBALS;

import io.usher.node.files.XrdpSettings;
import java.util.List;

/**
 * A key of xrdp that has only one right value on a host. Setup sets it, and {@code usher host check} reports another.
 *
 * @param accepted a pattern for the values that do the same, where a missing key is empty
 * @param otherwise what goes wrong with any other
 */
public record XrdpKey(String section, String name, String value, String accepted, String otherwise) {
    public static final List<XrdpKey> OF_XRDP = List.of(
            new XrdpKey(GLOBALS, "fork", "true", "true|on|yes|1", "the agent cannot tell clients apart"),
            new XrdpKey(GLOBALS, "use_fastpath", "both", "both", "browser tabs do not work"));

    public static final List<XrdpKey> OF_SESMAN = List.of(
            new XrdpKey("Sessions", "Policy", "Default", "(Default|U?B?)", "users who return get an empty desktop"),
            new XrdpKey("Logging", "LogLevel", "INFO", "INFO|DEBUG|TRACE|[3-5]|", "failed logons go unnoticed"));

    boolean isRightIn(XrdpSettings file) {
        return file.get(section, name).orElse("").matches("(?i)" + accepted);
    }

    /** Returns a file in which these keys are right. */
    public static XrdpSettings correct(XrdpSettings file, List<XrdpKey> keys) {
        XrdpSettings corrected = file;
        for (XrdpKey key : keys) {
            if (!key.isRightIn(corrected)) {
                corrected = key.restore(corrected).override(key.section, key.name, key.value);
            }
        }
        return corrected;
    }

    /** Undoes {@link #correct}. */
    public static XrdpSettings restore(XrdpSettings file, List<XrdpKey> keys) {
        XrdpSettings restored = file;
        for (XrdpKey key : keys) {
            restored = key.restore(restored);
        }
        return restored;
    }

    private XrdpSettings restore(XrdpSettings file) {
        return file.restore(section, name, value::equalsIgnoreCase);
    }
}
