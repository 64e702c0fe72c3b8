package io.usher.node.replication.codec;

import io.usher.core.command.Answer;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.host.Action;
import io.usher.core.model.host.ActionId;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.ActionOutcome;
import io.usher.core.model.host.ActionState;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.CounterReading;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.HostStatus;
import io.usher.core.model.host.Label;
import io.usher.core.model.host.Load;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.host.Registration;
import io.usher.core.model.host.SettledLoad;
import io.usher.core.model.host.SettledLoad.CounterLoad;
import io.usher.core.model.pool.AutoscalePolicy;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.ClientZone;
import io.usher.core.model.pool.CounterWeights;
import io.usher.core.model.pool.Counters;
import io.usher.core.model.pool.CustomCounter;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolScaling;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.ScalingAdvice;
import io.usher.core.model.pool.ScalingDirection;
import io.usher.core.model.pool.SeatCost;
import io.usher.core.model.pool.SeatCost.CounterCost;
import io.usher.core.model.pool.SessionPolicy;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.core.model.resource.ClientDevices;
import io.usher.core.model.resource.Criterion;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.FilterRule;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.FolderSettings;
import io.usher.core.model.resource.LabelPolicy;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceLimit;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.resource.Route;
import io.usher.core.model.resource.RouteKind;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.Grant;
import io.usher.core.model.session.OpenTicket;
import io.usher.core.model.session.OverLimitPolicy;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.model.session.QueueTimes;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.Seat;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionParts;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.SessionStatus;
import io.usher.core.model.session.SessionSubject;
import io.usher.core.model.session.UserLimit;
import io.usher.core.state.EndedWait;
import io.usher.core.state.NotificationImage;
import io.usher.core.state.StateImage;
import io.usher.core.state.WaitingImage;
import io.usher.core.state.answer.RememberedAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** One of every row, with no field at its default. */
final class ModelSamples {
    static final List<CounterReading> READINGS =
            List.of(new CounterReading("disk", 456), new CounterReading("licences", 0));

    static final UserName USER = new UserName("ada@example.org");
    static final ClientInfo CLIENT = new ClientInfo("laptop-9", "192.0.2.7", "Linux 6.1", "gw-2");

    static final List<Route> ROUTES =
            List.of(new Route(RouteKind.GATEWAY, "gw.example:443"), new Route(RouteKind.DIRECT, ""));

    static final Site SITE = new Site(
            new SiteId("main"),
            "Main",
            new SiteSettings(
                    Duration.ofSeconds(8),
                    Duration.ofMillis(12_345),
                    new HostPolicy(
                            OptionalInt.of(90),
                            OptionalInt.of(60),
                            OptionalInt.of(0),
                            new SessionTimeouts(OptionalInt.of(1), OptionalInt.of(2))),
                    ReconnectMatch.USER_AND_ADDRESS,
                    new UserLimit(3, OverLimitPolicy.NOTIFY_BOTH_AND_START),
                    List.of(
                            new ClientZone(new AddressRange("10.1.0.0/16"), "east"),
                            new ClientZone(new AddressRange("2001:db8::/32"), "west"))),
            FeatureLevel.highest(),
            Optional.of(SecuritySamples.SETTINGS),
            Optional.of(GatewaySamples.BRANDING),
            Optional.of(new SharedAddress("10.0.0.100", 7, 4_000, true)),
            Optional.of(ConfigSamples.CONFIG),
            Optional.of(new SiteDomain("corp.example", "acme")),
            at(5, 1));

    static final Pool POOL = new Pool(
            new PoolId("office"),
            "for the office",
            new PoolSettings(
                    BalancingMethod.ROUND_ROBIN,
                    new Counters(
                            true,
                            false,
                            true,
                            new CounterWeights(7, 80, 900),
                            List.of(new CustomCounter("disk", 123), new CustomCounter("licences", 1_000))),
                    new SessionPolicy(
                            true,
                            Optional.of(ReconnectMatch.USER_AND_ADDRESS),
                            new UserLimit(2, OverLimitPolicy.NOTIFY_BOTH_AND_REFUSE),
                            true,
                            Duration.ofMillis(90_001)),
                    new HostPolicy(
                            OptionalInt.of(70),
                            OptionalInt.of(120),
                            OptionalInt.of(5),
                            new SessionTimeouts(OptionalInt.of(3), OptionalInt.of(0))),
                    Duration.ofMillis(29_001),
                    3,
                    new AutoscalePolicy(2, 9, 81, 31, Duration.ofMillis(61_001)),
                    new DedicationPolicy(DedicationMode.DEVICE, Optional.of(Duration.ofMillis(86_400_001))),
                    ROUTES),
            at(11, 2),
            Optional.of(new SeatCost(1_250, 640, List.of(new CounterCost("disk", 100_000)))),
            Optional.empty());

    static final HostBinding BINDING = new HostBinding(
            new HostId("h7"),
            POOL.id(),
            new BindingOwner(DedicationMode.DEVICE, "kiosk-3"),
            new LogTime(1_700_000_000_011L),
            at(12, 3));

    static final Resource RESOURCE = new Resource(
            new ResourceId("editor"),
            ResourceKind.APPLICATION,
            new ResourceSettings(
                    "Editor",
                    ResourceState.MAINTENANCE,
                    "back at nine",
                    List.of(new PoolId("office"), new PoolId("spare")),
                    "/usr/bin/editor",
                    new ResourceLimit(25, OverLimitPolicy.WARN_USER_AND_START),
                    Optional.of(new FolderId("writing")),
                    new Filter(
                            List.of(new FilterRule(
                                    "staff",
                                    FilterEffect.ALLOW,
                                    List.of(new Criterion(CriterionKind.GROUP, true, List.of("guests", "visitors"))))),
                            FilterEffect.DENY),
                    ROUTES,
                    new LabelPolicy(
                            List.of(new Label("disk", "ssd")),
                            List.of(new Label("zone", "west"), new Label("zone", "east")),
                            true),
                    Optional.empty(),
                    List.of(),
                    ClientDevices.NONE),
            at(12, 3));

    static final Folder FOLDER = new Folder(
            new FolderId("writing"),
            new FolderSettings(
                    "Writing",
                    ResourceState.MAINTENANCE,
                    "back at ten",
                    Optional.of(new FolderId("office")),
                    RESOURCE.settings().filter()),
            at(13, 4));

    static final Host HOST = new Host(
            new HostId("h1"),
            new PoolId("office"),
            new HostSettings(
                    new HostPolicy(
                            OptionalInt.of(150),
                            OptionalInt.of(40),
                            OptionalInt.of(7),
                            new SessionTimeouts(OptionalInt.of(0), OptionalInt.of(86_400))),
                    LogonControl.DRAIN,
                    "rack 3",
                    ROUTES,
                    List.of(new Label("gpu", "yes"), new Label("zone", "east"))),
            new Registration(new io.usher.core.model.host.HostIncarnation(at(812, 3)), "agent-1", "10.1.0.7:3389"),
            new HostStatus(
                    HostState.LOST,
                    new LogTime(1_700_000_000_123L),
                    new Load(
                            345,
                            5L << 30,
                            8L << 30,
                            at(820, 4),
                            READINGS,
                            OptionalInt.of(2_250),
                            16,
                            true,
                            3,
                            Optional.of(new LogTime(5_000))),
                    41,
                    new LogonFailures(4, new LogTime(1_700_000_000_456L)),
                    Optional.of(new Load(
                            21,
                            1L << 30,
                            8L << 30,
                            at(815, 6),
                            READINGS,
                            OptionalInt.of(0),
                            8,
                            true,
                            3,
                            Optional.of(new LogTime(5_000)))),
                    Optional.of(new SettledLoad(3, 1_000_000, 640_000, List.of(new CounterLoad("disk", 9)))),
                    Optional.of(HealthSamples.HEALTH)),
            at(813, 5),
            Optional.of(LogonControl.DRAIN_UNTIL_RESTART),
            Optional.empty(),
            Optional.of(HealthSamples.TRUST),
            Optional.of(PowerSamples.FILES));

    static final ActionOrder MESSAGE =
            new ActionOrder(ActionKind.MESSAGE, "Tonight", "We close at ten.", Duration.ofMillis(60_001));

    static final QueueEntry QUEUED = new QueueEntry(
            new QueueEntryId(at(955, 3)),
            new SessionRequest(
                    USER,
                    RESOURCE.id(),
                    CLIENT,
                    List.of(new GroupName("staff")),
                    true,
                    List.of(new UtcOffset("Europe/Berlin", 3_600))),
            2,
            new QueueTimes(new LogTime(1_700L), new LogTime(1_800L), new LogTime(1_750L)),
            Optional.of(new RequestId("request-2")));

    private ModelSamples() {}

    static LogPosition at(long index, int ordinal) {
        return new LogPosition(index, ordinal);
    }

    static Session session() {
        return new Session(new SessionParts(
                Samples.SESSION,
                new SessionSubject(
                        USER,
                        Optional.of(RESOURCE.id()),
                        CLIENT,
                        List.of(new ResourceId("sheets"), new ResourceId("mail"))),
                new Seat(POOL.id(), HOST.id()),
                new Grant(
                        Samples.FENCE,
                        Samples.INCARNATION,
                        new LogTime(1_700_000_030_000L),
                        new LogTime(1_700_000_042_000L),
                        true,
                        Optional.of(new RequestId("request-1")),
                        true,
                        List.of(new OpenTicket(new Fence(at(920, 3)), new LogTime(1_700_000_029_000L)))),
                new SessionStatus(
                        SessionState.ACTIVE,
                        new LogTime(1_700_000_001_000L),
                        Optional.of("c1"),
                        Optional.of(at(905, 1)),
                        Optional.of(new SessionAction(ActionKind.DISCONNECT, at(930, 2))),
                        Optional.empty(),
                        Optional.of(new LogTime(1_700_000_001_500L)),
                        Optional.of(new LogTime(1_700_000_000_500L)),
                        Optional.of(new LogTime(1_700_000_000_700L))),
                at(931, 7)));
    }

    private static Session adoptedAndEnded() {
        Session session = session();
        return new Session(new SessionParts(
                new io.usher.core.model.session.SessionId(at(700, 8)),
                new SessionSubject(USER, Optional.empty(), ClientInfo.UNKNOWN),
                session.seat(),
                new Grant(Samples.FENCE, Samples.INCARNATION, new LogTime(1), new LogTime(2), false, Optional.empty()),
                SessionStatus.pending(new LogTime(3)).ended(EndReason.LEASE_EXPIRED, new LogTime(4)),
                at(932, 1)));
    }

    private static Action ofSession() {
        return new Action(
                new ActionId(at(930, 4096)),
                HOST.id(),
                Optional.of(Samples.SESSION),
                Optional.of(USER),
                MESSAGE,
                new LogTime(1_700_000_098_000L),
                new ActionOutcome(ActionState.FAILED, "no display", new LogTime(1_700_000_097_000L), at(955, 1)));
    }

    private static Action ofHost() {
        return new Action(
                new ActionId(at(951, 1)),
                HOST.id(),
                Optional.empty(),
                Optional.empty(),
                ActionOrder.of(ActionKind.REBOOT),
                new LogTime(1_700_000_198_000L),
                new ActionOutcome(ActionState.PENDING, "", new LogTime(1_700_000_096_000L), at(951, 0)));
    }

    static final RoleGrant ROLE = new RoleGrant(new IdentityPattern("cn:alice*"), Role.OPERATOR, at(933, 4));

    /** A state with rows in every table. */
    static StateImage image() {
        return new StateImage(
                at(960, 5),
                new LogTime(1_700_000_099_000L),
                Optional.of(SITE),
                List.of(Samples.broker()),
                Samples.security(),
                List.of(POOL),
                List.of(RESOURCE),
                List.of(FOLDER),
                List.of(HOST),
                List.of(session()),
                List.of(adoptedAndEnded()),
                List.of(ofSession(), ofHost()),
                List.of(BINDING),
                List.of(new StateImage.Cursor(POOL.id(), HOST.id())),
                List.of(new PoolScaling(POOL.id(), ScalingDirection.DOWN, new LogTime(1_700_000_000_009L), 3)),
                List.of(new ScalingAdvice(
                        at(940, 3), new LogTime(1_700_000_000_010L), POOL.id(), ScalingDirection.UP, 4, 5, 96)),
                List.of(ScheduleSamples.SCHEDULE, ScheduleSamples.ROLLING),
                new WaitingImage(
                        List.of(QUEUED),
                        List.of(new EndedWait(
                                new QueueEntryId(at(944, 1)),
                                QUEUED.sessionRequest(),
                                new LogTime(1_701L),
                                Refusal.of(RefusalReason.WAIT_TIMED_OUT, "entry", "q-944-1")))),
                List.of(DecisionSamples.placed(), DecisionSamples.withoutHost()),
                List.of(new RememberedAnswer(
                        new RequestId("request-1"), 0xFEDC_BA98_7654_3210L, new LogTime(7), new Answer.Done())),
                9,
                new NotificationImage(List.of(NotificationSamples.RULE), List.of(NotificationSamples.NOTIFICATION)),
                Samples.USAGE);
    }
}
