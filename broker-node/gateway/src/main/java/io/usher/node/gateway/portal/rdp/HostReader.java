package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the TPKT packets of a host to a reader, up to the first malformed one. */
final class HostReader {
    private static final Logger LOG = LoggerFactory.getLogger(HostReader.class);

    private final PacketSplitter splitter = new PacketSplitter();
    private final String consequence;
    private boolean isUnreadable;

    /** @param consequence of a malformed packet, for the log */
    HostReader(String consequence) {
        this.consequence = consequence;
    }

    /** Takes the next bytes of the host. */
    void read(Buffer bytes, Consumer<Buffer> reader) {
        if (isUnreadable) {
            return;
        }
        try {
            splitter.inspect(bytes, reader);
        } catch (RelayException e) {
            // Whether the connection can go on is for the browser's client to decide.
            isUnreadable = true;
            LOG.info("a host sent a malformed RDP packet; {}", consequence);
        }
    }

    boolean isUnreadable() {
        return isUnreadable;
    }
}
