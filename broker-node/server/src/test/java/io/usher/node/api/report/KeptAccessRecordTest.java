package io.usher.node.api.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import io.usher.core.Broker;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.accessrecord.EventFilter;
import io.usher.node.accessrecord.EventPosition;
import io.usher.node.accessrecord.RecordReader;
import io.usher.node.broker.KeptFiles;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.AccessEvent;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the access record of a release. Without a running broker, which would delete it once it is old enough. */
class KeptAccessRecordTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel4")
    void hasTheEventsThatTheReleaseReported(KeptFiles kept) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(kept.file("access-record"))) {
            for (Path file : files) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }

        try (AccessRecord record = new AccessRecord(directory, () -> Long.MAX_VALUE)) {
            record.restored(Broker.restore(kept.backup()).view());

            // Leases may have expired between the report and the broker's stop.
            assertThat(record.read(KeptAccessRecordTest::allEvents)
                            .toCompletableFuture()
                            .join())
                    .isNotEmpty()
                    .startsWith(reported(kept));
        }
    }

    private static List<AccessEvent> allEvents(RecordReader reader) {
        EventPosition start = EventPosition.endOf(0);
        RecordReader.EventPage page =
                reader.oldest(EventFilter.ALL, start, 1_000, Deadline.after(Duration.ofMinutes(1)));
        assertThat(reader.damaged()).isEmpty();
        assertThat(reader.gaps(EventFilter.ALL, start)).isEmpty();
        return page.events().stream().map(ReportMapping::toProto).toList();
    }

    private static AccessEvent[] reported(KeptFiles kept) throws IOException {
        List<AccessEvent> events = new ArrayList<>();
        for (String line : Files.readAllLines(kept.file("report-events.jsonl"))) {
            AccessEvent.Builder event = AccessEvent.newBuilder();
            JsonFormat.parser().merge(line, event);
            events.add(event.build());
        }
        return events.toArray(AccessEvent[]::new);
    }
}
