package io.usher.node.gateway.portal.rdp;

/**
 * The logon data that the gateway sends to a session host on behalf of the browser.
 *
 * @param account the user's name on the host
 * @param password the user's own or a one-time password; empty to have the host ask for it
 * @param commandLine of an application; empty for a desktop
 * @param keyboardLayout identifier of the layout as in Windows, such as 0x407 for German
 */
public record LogonData(String account, String password, String commandLine, int keyboardLayout) {

    /** Without the password. */
    @Override
    public String toString() {
        return "LogonData[" + account + "]";
    }
}
