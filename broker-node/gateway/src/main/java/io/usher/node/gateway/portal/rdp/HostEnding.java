package io.usher.node.gateway.portal.rdp;

import io.usher.node.rdp.GatewayReason;
import io.usher.node.rdp.Reason;

/**
 * Why a host ends a connection, by its own account.
 *
 * @param reason error code, which the page translates into a message
 * @param detail for the help desk
 */
public record HostEnding(Kind kind, Reason reason, String detail) {
    private static final int FIRST_LICENSING_CODE = 0x100;
    private static final int LAST_LICENSING_CODE = 0x10a;
    private static final int FIRST_BROKER_CODE = 0x400;
    private static final int LAST_BROKER_CODE = 0x412;

    static final HostEnding REDIRECTED = refused(
            GatewayReason.HOST_REDIRECTED,
            "the host redirects to another one; take it out of its RD Connection Broker");
    static final HostEnding NEEDS_GRAPHICS = refused(
            GatewayReason.HOST_NEEDS_CLIENT,
            "the host rejects the tab's capabilities; it probably needs the graphics pipeline");
    static final HostEnding UNEXPLAINED =
            refused(GatewayReason.HOST_REFUSED, "the host ended the connection without a reason");

    /** What has become of the user's session on the host. */
    public enum Kind {
        /** The connection never got one. */
        REFUSED,
        /** It has ended. */
        LOGGED_OFF,
        /** It may still be running. */
        DISCONNECTED
    }

    /** Explains the code of a Set Error Info PDU (MS-RDPBCGR 2.2.5.1.1). */
    static HostEnding ofErrorInfo(int code) {
        HostEnding known = switch (code) {
            case 0x1 -> disconnected(GatewayReason.DISCONNECTED, "an administrator of the host disconnected the user");
            case 0x2 ->
                new HostEnding(
                        Kind.LOGGED_OFF, GatewayReason.ENDING, "an administrator of the host logged the user off");
            case 0x3 -> disconnected(GatewayReason.IDLE, "the host's limit for idle sessions was reached");
            case 0x4 -> disconnected(GatewayReason.DISCONNECTED, "the host's limit for active sessions was reached");
            case 0x5 -> disconnected(GatewayReason.TAKEN_OVER, "another connection replaced this one");
            case 0x6 -> disconnected(GatewayReason.HOST_ERROR, "the host is out of memory");
            case 0x7 -> refused(GatewayReason.HOST_REFUSED, "the host denied the connection");
            case 0x9 ->
                refused(
                        GatewayReason.WINDOWS_LOGON_DENIED,
                        "the user may not log on; check the group Remote Desktop Users");
            case 0xa ->
                refused(GatewayReason.HOST_NEEDS_CLIENT, "the host requires a password prompt for each connection");
            case 0xb -> disconnected(GatewayReason.DISCONNECTED, "the user disconnected");
            case 0xc -> new HostEnding(Kind.LOGGED_OFF, GatewayReason.ENDED, "the user logged off");
            case 0x19, 0x1a -> disconnected(GatewayReason.DISCONNECTED, "the host is shutting down or restarting");
            case 0x101 -> refused(GatewayReason.HOST_LICENSING, "the host found no licence server");
            case 0x102 -> refused(GatewayReason.HOST_LICENSING, "no client access licence is available");
            case 0x10ea, 0x112d -> NEEDS_GRAPHICS;
            default -> ofRange(code);
        };
        return known.withCode("Set Error Info", code);
    }

    private static HostEnding ofRange(int code) {
        if (code >= FIRST_LICENSING_CODE && code <= LAST_LICENSING_CODE) {
            return refused(GatewayReason.HOST_LICENSING, "licensing failed");
        }
        return code >= FIRST_BROKER_CODE && code <= LAST_BROKER_CODE
                ? REDIRECTED
                : disconnected(GatewayReason.HOST_ERROR, "the host reported an error; see its event log");
    }

    /** Explains the code of a Licensing Error Message (MS-RDPBCGR 2.2.1.12.1.3). */
    static HostEnding ofLicensingError(int code) {
        return refused(
                        GatewayReason.HOST_LICENSING,
                        code == 0x6 ? "the host found no licence server" : "licensing failed")
                .withCode("licensing error", code);
    }

    HostEnding as(Kind other) {
        return new HostEnding(other, reason, detail);
    }

    private HostEnding withCode(String source, int code) {
        return new HostEnding(kind, reason, detail + " (" + source + " 0x" + Integer.toHexString(code) + ")");
    }

    private static HostEnding refused(Reason reason, String detail) {
        return new HostEnding(Kind.REFUSED, reason, detail);
    }

    private static HostEnding disconnected(Reason reason, String detail) {
        return new HostEnding(Kind.DISCONNECTED, reason, detail);
    }
}
