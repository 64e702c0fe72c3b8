package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.proto.v1.ConnectResponse.InventoryTaken;
import io.usher.proto.v1.ConnectResponse.Registered;
import io.usher.proto.v1.HostFiles;
import io.usher.proto.v1.HostMemory;
import io.usher.proto.v1.HostTerms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UseRecordTest {

    private static final HostFiles ANNAS = HostFiles.newBuilder()
            .setOwner(HostMemory.Owner.newBuilder().setUser("anna"))
            .setRevision(50)
            .build();

    private Path file;
    private UseRecord record;

    @BeforeEach
    void annaWorks(@TempDir Path folder) {
        file = folder.resolve("use");
        record = new UseRecord(file, Runnable::run);
        record.registered(Registered.newBuilder()
                .setIncarnation("40-0")
                .setFiles(HostFiles.getDefaultInstance())
                .build());
        record.used();
        record.inventoryTaken(InventoryTaken.newBuilder()
                .setAsOf("60-0")
                .setTerms(HostTerms.newBuilder().setFiles(ANNAS))
                .build());
    }

    private HostMemory afterARestart() {
        return new UseRecord(file, Runnable::run).report();
    }

    @Test
    void keepsItsOwnerAndTheRevisionAgainstBrokersThatHaveNotTakenThem() {
        record.inventoryTaken(InventoryTaken.newBuilder()
                .setAsOf("7-0")
                .setTerms(HostTerms.newBuilder().setFiles(HostFiles.getDefaultInstance()))
                .build());
        record.registered(Registered.newBuilder().setIncarnation("8-0").build());

        assertThat(afterARestart())
                .isEqualTo(HostMemory.newBuilder()
                        .setRevision(60)
                        .setUsedIn("40-0")
                        .setOwner(ANNAS.getOwner())
                        .setOwnerRevision(50)
                        .build());
    }

    @Test
    void reportsARollbackOnlyOnce() {
        record.registered(
                Registered.newBuilder().setIncarnation("8-0").setFiles(ANNAS).build());

        assertThat(afterARestart().getRevision()).isEqualTo(8);
        assertThat(LogPosition.parse(afterARestart().getUsedIn()))
                .isStrictlyBetween(LogPosition.NONE, new LogPosition(8, 0));
    }

    @Test
    void aDamagedFileCountsAsUse() throws IOException {
        Files.writeString(file, "not a message");

        assertThat(afterARestart().getUsedIn()).isNotEmpty();
    }
}
