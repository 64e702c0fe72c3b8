package io.usher.node.broker;

import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.accessrecord.ExcerptSource;
import io.usher.node.accessrecord.GapFiller;
import io.usher.node.api.call.Calls;
import io.usher.node.api.report.ReportGrpc;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.peer.AccessRecordLink;
import io.usher.node.replication.storage.StorageDirectory;
import java.io.File;
import java.util.List;

/** Connects the access record with the disk, the other brokers and the API. */
final class ReportWiring {
    private ReportWiring() {}

    /** The record shares its disk with the log, and leaves it twice the space that a broker needs to start. */
    static AccessRecord record(ServerConfig.Storage storage) {
        File disk = storage.directory().toFile();
        return new AccessRecord(
                storage.directory().resolve(StorageDirectory.ACCESS_RECORD),
                () -> disk.getUsableSpace() - 2 * storage.minimumFreeBytes());
    }

    /** Begins to fill gaps, and returns the service for reports. */
    static ReportGrpc serve(Calls calls, BrokerServices.Foundation parts, BrokerThreads threads, CloseStack open) {
        GapFiller filler = open.add(new GapFiller(parts.record(), () -> others(parts)));
        threads.repeat(GapFiller.TICK, filler::tick);
        return new ReportGrpc(calls, parts.record(), filler::isUnfillable);
    }

    private static List<ExcerptSource> others(BrokerServices.Foundation parts) {
        return parts.replication().members().all().stream()
                .filter(peer -> !peer.id().value().equals(parts.config().brokerId()))
                .<ExcerptSource>map(peer -> new AccessRecordLink(peer, parts.channels()))
                .toList();
    }
}
