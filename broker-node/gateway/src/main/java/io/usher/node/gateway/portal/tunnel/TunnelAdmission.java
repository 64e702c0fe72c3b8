package io.usher.node.gateway.portal.tunnel;

import io.usher.node.gateway.portal.rdp.RelayException;
import io.vertx.core.Future;
import java.net.InetAddress;

/** Decides where a tunnel leads. It is called on an event loop, once for each tunnel. */
public interface TunnelAdmission {

    /**
     * Returns the target of a token, or fails with a {@link RelayException} that says why the token is refused. The
     * future may complete on any thread.
     */
    Future<TunnelTarget> admit(String token, InetAddress client);
}
