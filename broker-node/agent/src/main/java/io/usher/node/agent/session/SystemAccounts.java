package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the accounts that xrdp may run as from those of users: root, the agent's own, and the system accounts in
 * /etc/passwd. No directory service is asked, since it may hang.
 *
 * @param self the agent's directory in /proc
 */
public record SystemAccounts(Path etc, Path self) {
    private static final Pattern UID_MIN = Pattern.compile("^\\s*UID_MIN\\s+(\\d{1,10})\\s*$", Pattern.MULTILINE);
    private static final Pattern ACCOUNT = Pattern.compile("^([^:\n]+):[^:\n]*:(\\d{1,10}):", Pattern.MULTILINE);
    private static final long DEFAULT_UID_MIN = 1_000;

    static SystemAccounts ofThisMachine() {
        return new SystemAccounts(Path.of("/etc"), Path.of("/proc/self"));
    }

    /** An account named xrdp counts even if it was created with an ordinary user id. */
    public Set<Long> uids() throws IOException {
        Matcher configured = UID_MIN.matcher(read("login.defs"));
        long firstUser = configured.find() ? Long.parseLong(configured.group(1)) : DEFAULT_UID_MIN;
        long ownUid = Integer.toUnsignedLong((Integer) Files.getAttribute(self, "unix:uid"));
        Set<Long> uids = new HashSet<>(List.of(0L, ownUid));
        Matcher account = ACCOUNT.matcher(read("passwd"));
        while (account.find()) {
            long uid = Long.parseLong(account.group(2));
            if (uid < firstUser || account.group(1).equals("xrdp")) {
                uids.add(uid);
            }
        }
        return uids;
    }

    private String read(String name) throws IOException {
        Path file = etc.resolve(name);
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
}
