package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.FieldMask;
import io.usher.core.command.ControlHostLogons;
import io.usher.core.command.ControlPoolLogons;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.proto.v1.AuditEntry;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.RevertChangeRequest;
import io.usher.proto.v1.UpdateHostRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes of hosts are taken back, whatever the hosts themselves did since. */
class HostReversalGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void takesAChangeBackAfterTheHostWasLostAndCameBack() {
        String change = describe("h1", "first");
        api.lose("h1");
        restart("h1");

        revert(change);
        revert(change);

        assertThat(host("h1").getDescription()).isEmpty();
        assertThat(host("h1").getState()).isEqualTo(Host.State.STATE_UP);
        assertThat(entries())
                .filteredOn(entry -> entry.getReverts().equals(change))
                .hasSize(1);
    }

    @Test
    void opensAHostAgainThatWasDisabledBeforeItsRestart() {
        control("h1", LogonControl.DISABLED);
        String change = latest();
        restart("h1");

        revert(change);

        assertThat(host("h1").getLogonControl()).isEqualTo(io.usher.proto.v1.LogonControl.LOGON_CONTROL_ENABLED);
    }

    @Test
    void refusesWhenSomebodyChangedTheHostSince() {
        String first = describe("h1", "first");
        String second = describe("h1", "second");
        api.addHost("h2");
        String other = describe("h2", "another host");
        restart("h1");

        assertThat(Errors.of(() -> revert(first)).message()).contains("a later change has set 'Description'");
        revert(second);
        revert(other);
        assertThat(host("h1").getDescription()).isEqualTo("first");
    }

    @Test
    void overwritesNothingThatIsChangedWhileItLooks() {
        String change = describe("h1", "first");
        api.broker.afterNextRead(() -> control("h1", LogonControl.DISABLED));

        assertThat(Errors.of(() -> revert(change)).reason()).isEqualTo("ETAG_MISMATCH");

        assertThat(host("h1").getDescription()).isEqualTo("first");
        assertThat(host("h1").getLogonControl()).isEqualTo(io.usher.proto.v1.LogonControl.LOGON_CONTROL_DISABLED);
    }

    /** Only the first hosts of a large pool are on record. */
    @Test
    void refusesWhenItsPoolWasDisabledSince() {
        for (int n = 100; n < 200; n++) {
            api.addHost("h" + n);
        }
        control("h199", LogonControl.DRAIN);
        String change = latest();
        api.broker.apply(new ControlPoolLogons(new PoolId("office"), LogonControl.DISABLED, true));
        assertThat(entries().get(entries().size() - 1).getChangesList())
                .noneMatch(drained -> drained.getObject().equals("hosts/h199"));

        assertThat(Errors.of(() -> revert(change)).reason()).isEqualTo("NOT_REVERTIBLE");
    }

    @Test
    void drainsNoHostAgainThatHasStartedSince() {
        control("h1", LogonControl.DRAIN_UNTIL_RESTART);
        String change = describe("h1", "first");
        restart("h1");

        revert(change);

        assertThat(host("h1").getDescription()).isEmpty();
        assertThat(host("h1").getLogonControl()).isEqualTo(io.usher.proto.v1.LogonControl.LOGON_CONTROL_ENABLED);
    }

    /** Its agent was started again. */
    private void restart(String host) {
        api.broker.apply(new RegisterHost(
                new HostId(host), new PoolId("office"), "started again", host + ":3389", HostSettings.DEFAULTS));
    }

    private void control(String host, LogonControl control) {
        api.broker.apply(new ControlHostLogons(new HostId(host), control, true));
    }

    /** Returns the position of the change. */
    private String describe(String host, String description) {
        api.hosts()
                .updateHost(UpdateHostRequest.newBuilder()
                        .setHost(Host.newBuilder().setName("hosts/" + host).setDescription(description))
                        .setUpdateMask(FieldMask.newBuilder().addPaths("description"))
                        .build());
        return latest();
    }

    private Host host(String id) {
        return api.hosts()
                .getHost(GetHostRequest.newBuilder().setName("hosts/" + id).build())
                .getHost();
    }

    private String latest() {
        return entries().get(entries().size() - 1).getPosition();
    }

    private List<AuditEntry> entries() {
        return AuditServiceGrpc.newBlockingStub(api.channel)
                .listAuditEntries(
                        ListAuditEntriesRequest.newBuilder().setPageSize(1_000).build())
                .getEntriesList();
    }

    /** Under one request id for each change, as by a client that repeats its request. */
    private void revert(String position) {
        var _ = AuditServiceGrpc.newBlockingStub(api.channel)
                .revertChange(RevertChangeRequest.newBuilder()
                        .setPosition(position)
                        .setRequestId("request-" + position)
                        .build());
    }
}
