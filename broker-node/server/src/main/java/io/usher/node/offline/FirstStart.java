package io.usher.node.offline;

import io.usher.node.broker.ServerSettings;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.replication.ReplicationSettings;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.IOException;

/** Prepares the first start of a broker, so that a service manager can start it like any other. */
public final class FirstStart {

    private FirstStart() {}

    /**
     * Marks the empty storage directory as that of a broker which founds its site. Does nothing if it is marked
     * already, or if the broker has served.
     *
     * @throws IOException when the directory is of another broker or cannot be used; says what to do
     */
    public static void prepare(ServerConfig config) throws IOException {
        ReplicationSettings settings = ServerSettings.of(config).replication();
        StorageDirectory.prepare(settings.group(), settings.storage());
    }
}
