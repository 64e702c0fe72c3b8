package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.Pool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An undo compares the fields that its change has changed, and no others. */
class UndoGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();
    private final TextCalls calls = new TextCalls(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void undoesAnEarlierChangeAfterTheLaterOnes() {
        long created = change("CreatePool", "pool_id: 'lab'");
        long first = updatePool("lab", "description: 'first'");
        long second = updatePool("lab", "description: 'second'");
        assertThat(Errors.of(() -> undo(first)).message()).contains("a later change has set 'Description'");

        undo(second);
        assertThat(Errors.of(() -> undo(created)).reason()).isEqualTo("NOT_REVERTIBLE");
        undo(first);
        assertThat(pool("lab").getDescription()).isEmpty();
        undo(created);

        assertThat(Errors.of(() -> pool("lab")).reason()).isEqualTo("POOL_NOT_FOUND");
    }

    @Test
    void keepsLaterChangesOfOtherFields() {
        long first = updatePool("office", "description: 'first' spare_seats: 3");
        updatePool("office", "min_running_hosts: 2 min_open_hosts: 1");

        undo(first);

        assertThat(pool("office"))
                .extracting(Pool::getDescription, Pool::getSpareSeats, Pool::getMinRunningHosts, Pool::getMinOpenHosts)
                .containsExactly("", 0, 2, 1);
    }

    @Test
    void seesALaterChangeBeyondWhatTheAuditLogShows() {
        long first = updatePool("office", "description: '" + "x".repeat(300) + "1'");
        updatePool("office", "description: '" + "x".repeat(300) + "2'");

        assertThat(Errors.of(() -> undo(first)).reason()).isEqualTo("NOT_REVERTIBLE");
    }

    @Test
    void refusesValuesThatDoNotGoTogether() {
        long shorter = change("UpdateSite", "site { host_lease { seconds: 2 } }");
        change("UpdateSite", "site { lost_after { seconds: 3 } }");

        assertThat(Errors.of(() -> undo(shorter)).message()).contains("with the later changes, lost-after");
    }

    @Test
    void undoesAChangeAgainAfterItsUndoWasUndone() {
        long first = updatePool("office", "description: 'first'");
        long undone = undo(first);
        assertThat(Errors.of(() -> undo(first)).message()).contains("former values already");

        undo(undone);
        undo(first);

        assertThat(pool("office").getDescription()).isEmpty();
    }

    @Test
    void releasesAHostOnlyFromTheOwnerThatTheChangeGaveIt() {
        long anna = change("CreateBinding", "binding { host: 'hosts/h1' pool: 'pools/office' user: 'anna' }");
        long released = change("DeleteBinding", "name: 'bindings/h1'");
        long ben = change("CreateBinding", "binding { host: 'hosts/h1' pool: 'pools/office' user: 'ben' }");
        assertThat(Errors.of(() -> undo(anna)).message()).contains("a later change has set 'Owner'");

        undo(ben);
        undo(released);
        undo(anna);

        assertThat(calls.ask("ListBindings", "").toString()).doesNotContain("hosts/h1");
    }

    private long updatePool(String id, String fields) {
        return change("UpdatePool", "pool { name: 'pools/" + id + "' " + fields + " }");
    }

    private Pool pool(String id) {
        return ((GetPoolResponse) calls.ask("GetPool", "name: 'pools/" + id + "'")).getPool();
    }

    private long undo(long revision) {
        return change("RevertChange", "position: '" + revision + "'");
    }

    private long change(String method, String request) {
        return TextCalls.header(calls.ask(method, request)).getRevision();
    }
}
