package io.usher.node.replication.codec;

import static io.usher.node.replication.codec.ModelSamples.HOST;
import static io.usher.node.replication.codec.ModelSamples.USER;
import static io.usher.node.replication.codec.ModelSamples.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.Redeemed;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.HostCapabilities;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.host.Registration;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.LaunchFailure;
import io.usher.core.model.session.LaunchFailureCause;
import io.usher.core.model.session.LaunchIntent;
import io.usher.core.model.session.LaunchOrder;
import io.usher.core.model.session.OpenResources;
import io.usher.core.model.session.ReturnTarget;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.StateImage;
import io.usher.core.state.StateImageBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What feature level 4 adds to commands, replies and snapshots. */
class LaunchCodecTest {

    private static final ResourceId EDITOR = new ResourceId("editor");
    private static final HostCapabilities CAPABILITIES = new HostCapabilities(true, true, Optional.of("no wmctrl"));
    private static final OpenResources OPEN = new OpenResources(List.of(EDITOR), List.of(new ResourceId("mail")));
    private static final FailedLaunch FAILED = new FailedLaunch(Samples.FENCE, EDITOR, OptionalInt.of(0), "Grüße");

    static List<Command> commands() {
        InventoryEntry entry = new InventoryEntry("c1", Optional.empty(), USER, ObservedState.ACTIVE);
        return List.of(
                new RegisterHost(HOST.id(), HOST.pool(), "agent", "h1:3389", HOST.settings(), 0, CAPABILITIES),
                new AssignSession(
                        USER,
                        EDITOR,
                        ClientInfo.UNKNOWN,
                        List.of(),
                        Optional.empty(),
                        false,
                        false,
                        Optional.of(new ReturnTarget(Samples.SESSION, true)),
                        List.of()),
                new AssignSession(USER, EDITOR, ClientInfo.UNKNOWN)
                        .with(true, List.of(new UtcOffset("Europe/Berlin", 7_200))),
                inventory(entry.with(Optional.of(OPEN), Optional.of(FAILED))),
                inventory(entry.with(
                        Optional.empty(), Optional.of(FAILED.with(Optional.of(LaunchFailureCause.OUTDATED_HOST))))),
                // An empty report releases everything, and a missing one nothing.
                inventory(entry.with(Optional.of(OpenResources.NONE), Optional.empty())));
    }

    private static Command inventory(InventoryEntry entry) {
        return new ReportInventory(HOST.id(), Samples.INCARNATION, 1, LogPosition.NONE, List.of(entry));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void readsCommandsBack(Command command) {
        Proposal proposal = new Proposal(Optional.empty(), command);

        assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
    }

    @ParameterizedTest
    @EnumSource
    void readsOrdersBack(LaunchOrder.Kind kind) {
        Reply reply =
                new Redeemed(Samples.SESSION, USER, Optional.of(new LaunchOrder(kind, EDITOR, "Editor", "mousepad")));

        assertThat(ReplyCodec.decode(ReplyCodec.encode(reply))).isEqualTo(reply);
    }

    @Test
    void readsHostsBack() {
        Registration registration = new Registration(Samples.INCARNATION, "agent", "h1:3389", 0, CAPABILITIES);
        Reply reply = new Answer.HostAnswer(HOST.with(registration, HOST.status(), at(990, 0)));

        assertThat(ReplyCodec.decode(ReplyCodec.encode(reply))).isEqualTo(reply);
    }

    @Test
    void readsLaunchesBackFromASnapshot() throws IOException {
        List<TicketLaunch> tickets = Stream.of(LaunchIntent.values())
                .map(intent -> new TicketLaunch(Samples.FENCE, intent, EDITOR, new LogTime(42), true))
                .toList();
        TrackedLaunches full = new TrackedLaunches(
                tickets,
                tickets.subList(0, 1),
                OPEN,
                true,
                true,
                Optional.of(new LaunchFailure(FAILED, new LogTime(43))));
        List<Session> sessions = Stream.of(full, TrackedLaunches.NONE)
                .map(launches -> ModelSamples.session().with(launches, at(990, 0)))
                .toList();
        StateImage image =
                new StateImageBuilder(ModelSamples.image()).sessions(sessions).build();
        SiteId site = new SiteId("main");
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        SnapshotCodec.write(out, site, image);

        assertThat(SnapshotReader.read(new ByteArrayInputStream(out.toByteArray()), site))
                .isEqualTo(image);
    }
}
