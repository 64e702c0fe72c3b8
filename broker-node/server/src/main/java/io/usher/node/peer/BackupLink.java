package io.usher.node.peer;

import io.usher.node.api.backup.BackupStarts;
import io.usher.node.replication.Peer;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.StartBackupsRequest;
import io.usher.proto.v1.StartBackupsResponse;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Asks another broker for a backup on its own machine. */
public record BackupLink(Peer broker, PeerChannels channels) implements BackupStarts.OtherBroker {

    private static final long TIMEOUT_SECONDS = 3;

    @Override
    public String id() {
        return broker.id().value();
    }

    @Override
    public CompletionStage<StartBackupsResponse> start(StartBackupsRequest request) {
        return channels.callAfresh(
                broker,
                channel -> GrpcPeerLink.stage(BackupServiceGrpc.newFutureStub(channel)
                        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .startBackups(request)));
    }
}
