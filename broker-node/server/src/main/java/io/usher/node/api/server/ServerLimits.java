package io.usher.node.api.server;

import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import java.time.Duration;

/** Every limit of the API's server, with its reason. No default of the library is used. */
public final class ServerLimits {

    /** Largest request of a client: the longest has a few texts of 512 characters. */
    public static final int CLIENT_MESSAGE_BYTES = 64 << 10;

    /** Several changes of settings together, or a logo: as much as a log entry holds. */
    static final int SETTINGS_MESSAGE_BYTES = 1 << 20;

    /** Total size of all unfinished large messages: an eighth of the memory. */
    static final long UNFINISHED_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /**
     * Request headers: names and a token, which takes some 12 KiB with the 200 groups that directories put into one.
     */
    static final int METADATA_BYTES = 32 << 10;

    /** Unary calls that wait for an answer, over all connections; some 10 KiB each during an election. */
    static final int CALLS = 16_384;

    /**
     * Calls at a time on one connection: a gateway serves a thousand users over one. The only limit for calls whose
     * answer the client does not read.
     */
    public static final int CALLS_PER_CONNECTION = 1_024;

    /** Streams of assignments of one site: one for each gateway and portal. Clients beyond that make unary calls. */
    static final int ASSIGNMENT_STREAMS = 512;

    /** Requests of such a stream that are in progress or whose response is not read: some 100 KB. */
    static final int ASSIGNMENTS_PER_STREAM = 256;

    /**
     * Resets that a client may send in the window. All calls of a full connection may time out at once, legitimately,
     * and again a second later; a flood of resets is faster.
     */
    static final int RESETS = 4 * CALLS_PER_CONNECTION;

    static final int RESET_WINDOW_SECONDS = 30;

    /** Bytes that a connection may have in flight before they are read: several full requests. */
    static final int FLOW_CONTROL_WINDOW_BYTES = 512 << 10;

    /**
     * Connections of one address on which no call was accepted yet. As many as a broker can handshake within the
     * timeout below when all hosts behind one router connect at once; some 200 MB while they wait.
     */
    static final int UNAUTHENTICATED_CONNECTIONS = 4_096;

    /** Time from connecting to a finished TLS and HTTP/2 handshake: enough for a slow link. */
    static final Duration HANDSHAKE = Duration.ofSeconds(5);

    /** A connection without calls is closed; clients connect again when they need it. */
    static final Duration CONNECTION_IDLE = Duration.ofMinutes(5);

    /** Connections move to another broker at intervals, so that the load spreads again after a restart. */
    static final Duration CONNECTION_AGE = Duration.ofMinutes(30);

    /** Time for calls in progress on such a connection; streams continue on another broker. */
    static final Duration CONNECTION_AGE_GRACE = Duration.ofMinutes(1);

    /** Interval of keepalive pings to an idle connection. */
    static final Duration KEEPALIVE = Duration.ofSeconds(30);

    static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(10);

    /** Clients may send keepalive pings this often, and only during calls; agents do so every 30 s. */
    static final Duration PERMITTED_KEEPALIVE = Duration.ofSeconds(5);

    /** Time for calls to finish when the broker stops. */
    static final Duration DRAIN = Duration.ofSeconds(5);

    private ServerLimits() {}

    /**
     * The largest request of a call. The library limits every message to the size for agents, before it is read.
     *
     * @param method its full name, service/method
     */
    static int messageBytes(String method) {
        if (method.startsWith(AgentServiceGrpc.SERVICE_NAME + "/")) {
            return Integer.MAX_VALUE;
        }
        if (method.startsWith(AssignmentServiceGrpc.SERVICE_NAME + "/")) {
            // A request that is slightly too large is refused alone, as a unary call, and the stream goes on.
            return 2 * CLIENT_MESSAGE_BYTES;
        }
        boolean hasLogo =
                method.equals(SiteServiceGrpc.getUpdateBrandingMethod().getFullMethodName());
        return hasLogo || method.startsWith(SettingsServiceGrpc.SERVICE_NAME + "/")
                ? SETTINGS_MESSAGE_BYTES
                : CLIENT_MESSAGE_BYTES;
    }
}
