package io.usher.node.agent.health;

import io.usher.node.agent.session.ServerVerifier;
import io.usher.node.config.Address;
import io.usher.node.nla.HostHandshake;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.HealthProblem.Cause;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;

/** Negotiates with the RDP server as a client would: the kernel accepts connections even to a process that hangs. */
public final class RdpServerCheck {

    private RdpServerCheck() {}

    public static HealthCheck of(Address server, ServerVerifier verifier, Duration interval) {
        return new HealthCheck(
                "RDP server", interval, unresponsive(server, "timed out"), () -> probe(server, verifier));
    }

    private static CheckResult probe(Address server, ServerVerifier verifier) {
        try (Socket socket = HostNames.connect(server.host(), server.port(), HealthCheck.TIMEOUT, Socket::new)) {
            socket.setSoTimeout(Math.toIntExact(HealthCheck.TIMEOUT.toMillis()));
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

    private static CheckResult unresponsive(Address server, String why) {
        return CheckResult.failed(
                Cause.CAUSE_RDP_SERVER_UNRESPONSIVE, "the RDP server at " + server + " does not respond (" + why + ")");
    }
}
