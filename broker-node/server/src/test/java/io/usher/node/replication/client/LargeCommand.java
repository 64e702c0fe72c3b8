package io.usher.node.replication.client;

import io.usher.core.command.ReportInventory;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.UserName;
import java.util.Optional;
import java.util.stream.IntStream;

/** The largest command that the core takes: about 4 MB. */
public final class LargeCommand {

    private LargeCommand() {}

    public static ReportInventory create() {
        UserName user = new UserName("界".repeat(UserName.MAX_LENGTH));
        return new ReportInventory(
                new HostId("h1"),
                new HostIncarnation(LogPosition.NONE),
                1,
                LogPosition.NONE,
                IntStream.range(0, ReportInventory.MAX_ENTRIES)
                        .mapToObj(i ->
                                new InventoryEntry(i + "界".repeat(100), Optional.empty(), user, ObservedState.ACTIVE))
                        .toList());
    }
}
