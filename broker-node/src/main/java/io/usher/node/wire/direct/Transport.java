package io.usher.node.wire.direct;

import io.usher.node.config.Address;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Carries the bytes of one connection. Another thread may close it, which ends every wait. */
public interface Transport extends Closeable {

    /** Comes before the streams are used. A failure to connect may also show as the end of {@link #input}. */
    void connect() throws IOException;

    InputStream input();

    OutputStream output();

    /** Makes transports of one kind. */
    interface Factory {
        /** Does not wait for the server. */
        Transport create(Address server) throws IOException;

        /** {@code http} or {@code https}. */
        String scheme();
    }
}
