package io.usher.node.files;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Windows program, which RDP clients show in windows of its own instead of on a remote desktop. */
public record RemoteApp(String program, String arguments) {
    /** A drive, a variable or a network share. */
    private static final String ROOT = "(?:[a-z]:|%\\w[\\w()]*%|\\\\)\\\\";

    private static final Pattern ALIAS = command("(\\|\\|\\S+)");
    private static final Pattern QUOTED = command("\"(" + ROOT + "[^\"]+|[^\"/]+\\.exe)\"");

    /** As in Windows, a path with spaces needs no quotes. */
    private static final Pattern PATH = command("(" + ROOT + "[^\"/]*?\\.(?:exe|com|bat|cmd))");

    private static final Pattern WORD = command("(" + ROOT + "\\S+|[^\\s\"/]+\\.exe)");

    private static Pattern command(String program) {
        return Pattern.compile(program + "(?:\\s+(.*))?", Pattern.CASE_INSENSITIVE);
    }

    /** Returns the program of a Windows command line; empty for any other, since an agentless host may run xrdp. */
    public static Optional<RemoteApp> of(String commandLine) {
        return Stream.of(ALIAS, QUOTED, PATH, WORD)
                .map(form -> form.matcher(commandLine.strip()))
                .filter(Matcher::matches)
                .findFirst()
                .map(found -> new RemoteApp(
                        found.group(1), Optional.ofNullable(found.group(2)).orElse("")));
    }

    /** Adds the settings that start it; clients show the name while they connect. */
    public void addTo(RdpFile file, String name) {
        file.set("remoteapplicationmode", 1)
                .set("remoteapplicationprogram", program)
                .set("remoteapplicationcmdline", arguments)
                .set("remoteapplicationname", name)
                // Hosts without the session host role need these two.
                .set("disableremoteappcapscheck", 1)
                .set("alternate shell", "rdpinit.exe");
    }
}
