package io.usher.node.gateway.portal.rdp;

import io.usher.node.nla.WindowsAccount;
import java.net.InetAddress;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The logon data that the gateway sends to a session host on behalf of the browser.
 *
 * @param domain the Windows domain of the account; empty for none
 * @param account the user's name on the host
 * @param password the user's own or a one-time password; empty if none is known
 * @param commandLine of an application; empty for a desktop
 * @param keyboardLayout identifier of the layout as in Windows, such as 0x407 for German
 * @param needsWholeTiles whether the screen has to consist of whole RemoteFX tiles, unless the host requires NLA
 * @param client empty for a shared screen
 */
public record LogonData(
        String domain,
        String account,
        String password,
        String commandLine,
        int keyboardLayout,
        boolean needsWholeTiles,
        Optional<Client> client) {

    /**
     * Where the user is.
     *
     * @param timeZone empty if the browser has named none that the gateway knows
     */
    public record Client(InetAddress address, Optional<ZoneId> timeZone) {}

    /** Without a domain, which xrdp would take for the name of a session type. */
    public LogonData(String account, String password, String commandLine, int keyboardLayout) {
        this("", account, password, commandLine, keyboardLayout, false, Optional.empty());
    }

    /** Returns the same logon from a known client. */
    public LogonData from(Client known) {
        return new LogonData(
                domain, account, password, commandLine, keyboardLayout, needsWholeTiles, Optional.of(known));
    }

    /** Returns the same logon at a host that may need whole tiles. */
    public LogonData withWholeTiles(boolean areNeeded) {
        return new LogonData(domain, account, password, commandLine, keyboardLayout, areNeeded, client);
    }

    /** The same with the credentials that the host has accepted through NLA. */
    LogonData as(WindowsAccount accepted, String itsPassword) {
        return new LogonData(
                accepted.domain(), accepted.user(), itsPassword, commandLine, keyboardLayout, needsWholeTiles, client);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "LogonData[" + account + "]";
    }
}
