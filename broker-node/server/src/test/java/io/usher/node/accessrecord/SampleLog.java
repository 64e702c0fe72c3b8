package io.usher.node.accessrecord;

import io.usher.core.Broker;
import io.usher.core.Outcome;
import io.usher.core.command.Answer;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.FoundSite;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.node.replication.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;

/** A site with two hosts, a desktop and an application, and its log, which a record can be shown in any part. */
final class SampleLog {
    static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private final Broker core = Broker.empty();
    private final List<Entry> entries = new ArrayList<>();
    private Instant now = START;
    private long epoch;

    private record Entry(CommandContext context, Command command) {}

    SampleLog() {
        commit(new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        commit(new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS));
        publish("desktop", ResourceKind.DESKTOP, "");
        publish("writer", ResourceKind.APPLICATION, "writer");
        publish("sheet", ResourceKind.APPLICATION, "sheet");
        commit(new RegisterHost(new HostId("h1"), new PoolId("office"), "agent", "h1:3389", HostSettings.DEFAULTS));
    }

    private void publish(String id, ResourceKind kind, String commandLine) {
        List<PoolId> pools = List.of(new PoolId("office"));
        commit(new CreateResource(
                new ResourceId(id), kind, new ResourceSettings("", ResourceState.ENABLED, "", pools, commandLine)));
    }

    Outcome commit(Command command) {
        return commit(command, Optional.empty());
    }

    Outcome commit(Command command, Optional<RequestId> request) {
        CommandContext context =
                new CommandContext(new LogPosition(revision() + 1, 0), new LogTime(now.toEpochMilli()), request);
        entries.add(new Entry(context, command));
        return core.apply(context, command);
    }

    long revision() {
        return entries.size();
    }

    BrokerView view() {
        return core.view();
    }

    void elapse(Duration time) {
        now = now.plus(time);
    }

    static AssignSession launch(String user, String resource, String address) {
        return new AssignSession(new UserName(user), new ResourceId(resource), new ClientInfo("", address));
    }

    /** One event. */
    void refuse(String user) {
        commit(launch(user, "nothing", "192.0.2.1"));
    }

    /** Two events: the launch and the connection. */
    Fence connect(String user, String resource, String address) {
        Answer.Granted granted =
                (Answer.Granted) commit(launch(user, resource, address)).reply();
        commit(new RedeemTicket(
                granted.host(), granted.incarnation(), ++epoch, granted.session(), granted.fence(), false));
        return granted.fence();
    }

    void installHelper() {
        HostCapabilities helper = new HostCapabilities(false, true, Optional.empty(), Optional.empty(), false, false);
        commit(new RegisterHost(
                host().id(), host().pool(), "agent", "h1:3389", HostSettings.DEFAULTS, 0, helper, Optional.empty()));
    }

    /** The host reports that an application has not started in the only session. */
    void fail(String user, Fence launch, String resource) {
        FailedLaunch failure =
                new FailedLaunch(launch, new ResourceId(resource), OptionalInt.of(127), "", Optional.empty());
        InventoryEntry entry = new InventoryEntry(
                user,
                view().sessions().stream().map(Session::id).findFirst(),
                new UserName(user),
                ObservedState.ACTIVE,
                false,
                Optional.empty(),
                Optional.of(failure));
        commit(new ReportInventory(host().id(), host().incarnation(), ++epoch, LogPosition.NONE, List.of(entry)));
    }

    /** The host reports the sessions of these users, and no others. */
    void report(Map<String, ObservedState> users) {
        List<InventoryEntry> found = new TreeMap<>(users)
                .entrySet().stream()
                        .map(user -> new InventoryEntry(
                                user.getKey(),
                                view().sessionsOf(new UserName(user.getKey())).stream()
                                        .map(Session::id)
                                        .findFirst(),
                                new UserName(user.getKey()),
                                user.getValue()))
                        .toList();
        commit(new ReportInventory(host().id(), host().incarnation(), ++epoch, LogPosition.NONE, found));
    }

    Host host() {
        return view().host(new HostId("h1")).orElseThrow();
    }

    /** Does what a broker does that starts from a snapshot, 0 for none, and applies the entries up to a revision. */
    void show(AccessRecord record, long snapshot, long last) {
        Broker replica = Broker.empty();
        entries.subList(0, (int) snapshot).forEach(entry -> replica.apply(entry.context(), entry.command()));
        if (snapshot > 0) {
            record.restored(replica.view());
        }
        apply(replica, record, snapshot, last);
    }

    /** Goes on with the entries after a revision that the record has seen. */
    void showMore(AccessRecord record, long seen, long last) {
        Broker replica = Broker.empty();
        entries.subList(0, (int) seen).forEach(entry -> replica.apply(entry.context(), entry.command()));
        apply(replica, record, seen, last);
    }

    private void apply(Broker replica, AccessRecord record, long after, long last) {
        for (Entry entry : entries.subList((int) after, (int) last)) {
            replica.apply(entry.context(), entry.command(), record);
            record.applied(replica.view());
        }
    }

    static <T> T read(AccessRecord record, Function<RecordReader, T> query) {
        return record.read(query).toCompletableFuture().join();
    }

    static Deadline soon() {
        return Deadline.after(Duration.ofMinutes(1));
    }

    static List<AccessEvent> events(AccessRecord record) {
        return read(record, reader -> reader.oldest(EventFilter.ALL, EventPosition.endOf(0), Integer.MAX_VALUE, soon()))
                .events();
    }

    static List<Gap> gaps(AccessRecord record) {
        return read(record, reader -> reader.gaps(EventFilter.ALL, EventPosition.endOf(0)));
    }
}
