package io.usher.node.api.mapping;

import io.usher.core.PolicyReplay;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.StateImage;
import io.usher.proto.v1.Backup;

/** Maps backups. */
public final class BackupMapping {

    private BackupMapping() {}

    /** Returns what is known before the state has been encoded. */
    public static Backup.Builder toProto(SiteId site, StateImage image) {
        return Backup.newBuilder()
                .setSiteId(site.value())
                .setRevision(image.applied().index())
                .setTime(Times.of(image.now()))
                .setPools(image.pools().size())
                .setHosts(image.hosts().size())
                .setResources(image.resources().size())
                .setSessions(image.sessions().size());
    }

    /** Returns the description of a complete backup. */
    public static Backup toProto(SiteId site, StateImage image, long bytes) {
        return toProto(site, image)
                .setBytes(bytes)
                .setDigest(PolicyReplay.digestOf(image))
                .build();
    }
}
