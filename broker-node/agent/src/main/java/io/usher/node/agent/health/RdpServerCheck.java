package io.usher.node.agent.health;

import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.config.Address;
import io.usher.node.nla.HostHandshake;
import io.usher.node.rdp.server.UnixSocket;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.HealthProblem.Cause;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;

/** Negotiates with the RDP server as a client would: the kernel accepts connections even to a process that hangs. */
public final class RdpServerCheck {

    private RdpServerCheck() {}

    /** Opens a connection to the server. */
    private interface Connector {
        Socket connect() throws IOException;
    }

    public static HealthCheck of(Address server, ServerVerifier verifier, Duration interval) {
        return of(server, () -> connect(server), verifier, interval);
    }

    /** For a server at a socket that only root reaches. */
    public static HealthCheck of(Path server, Duration interval) {
        return of(server, () -> UnixSocket.connect(server), ServerVerifier.NONE, interval);
    }

    private static HealthCheck of(Object server, Connector connector, ServerVerifier verifier, Duration interval) {
        return new HealthCheck(
                "RDP server", interval, unresponsive(server, "timed out"), () -> probe(server, connector, verifier));
    }

    private static Socket connect(Address server) throws IOException {
        Socket socket = HostNames.connect(server.host(), server.port(), HealthCheck.TIMEOUT, Socket::new);
        socket.setSoTimeout(Math.toIntExact(HealthCheck.TIMEOUT.toMillis()));
        return socket;
    }

    private static CheckResult probe(Object server, Connector connector, ServerVerifier verifier) {
        try (Socket socket = connector.connect()) {
            verifier.verify(socket);
            var _ = HostHandshake.negotiate(socket);
            return CheckResult.passed("responds at " + server);
        } catch (ConnectException e) {
            return CheckResult.failed(Cause.CAUSE_RDP_SERVER_DOWN, "the RDP server is not running at " + server);
        } catch (ServerVerifier.ImpostorException e) {
            return CheckResult.failed(Cause.CAUSE_RDP_SERVER_DOWN, String.valueOf(e.getMessage()));
        } catch (EOFException e) {
            return unresponsive(server, "connection closed");
        } catch (IOException e) {
            return unresponsive(server, Sockets.errorMessage(e));
        }
    }

    private static CheckResult unresponsive(Object server, String why) {
        return CheckResult.failed(
                Cause.CAUSE_RDP_SERVER_UNRESPONSIVE, "the RDP server at " + server + " does not respond (" + why + ")");
    }
}
