package io.usher.node.command;

import io.usher.core.command.AdmitNext;
import io.usher.core.command.AdoptClone;
import io.usher.core.command.AdoptDomain;
import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.ChallengeSignIn;
import io.usher.core.command.Command;
import io.usher.core.command.ConfirmRenewal;
import io.usher.core.command.CreateAcmeChallenge;
import io.usher.core.command.DeleteAcmeChallenge;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.FoundSite;
import io.usher.core.command.HostLoad;
import io.usher.core.command.KeepWaiting;
import io.usher.core.command.MarkGatewayDown;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitClone;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.PromoteBroker;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.RecordDelivery;
import io.usher.core.command.RecordLead;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.RegisterGateway;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.RemoveBroker;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportLoads;
import io.usher.core.command.ReportLogon;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ReviewNotificationRule;
import io.usher.core.command.ReviewPower;
import io.usher.core.command.ReviewScaling;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.command.StandIn;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.LeadCause;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.health.LogonOutcome;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.Machine;
import io.usher.core.model.schedule.ScheduleId;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.ShadowOutcome;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The commands of the core that no command line sends, and who does. */
final class CommandsWithoutVerb {

    private static final NewAuthorities NEW_CAS = new NewAuthorities("a".repeat(64), "b".repeat(64));

    static final HostId HOST = new HostId("h1");
    static final HostIncarnation LIFE = new HostIncarnation(new LogPosition(7, 0));
    static final SessionId SESSION = new SessionId(new LogPosition(8, 0));

    static final RegisterHost REGISTERED =
            new RegisterHost(HOST, new PoolId("office"), "agent", "h1:3389", HostSettings.DEFAULTS);

    /** Commands that people do not send. */
    static final Map<Command, String> WITHOUT_VERB = Map.ofEntries(
            Map.entry(
                    new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS),
                    "the first broker, when it starts a new site"),
            Map.entry(new RegisterBroker(new BrokerId("b1"), "b1:7400", "", "1"), "each broker when it starts"),
            Map.entry(new PromoteBroker(new BrokerId("b1"), LeadCause.PROMOTION), "the primary before it hands over"),
            Map.entry(new RemoveBroker(new BrokerId("b1")), "the primary, when the group goes on without it"),
            Map.entry(new RecordLead(new BrokerId("b1"), 1), "each new primary"),
            Map.entry(
                    new StandIn(new BrokerId("b1"), new BrokerId("b2"), Duration.ofSeconds(30)),
                    "the primary, when a broker with a vote is missing"),
            Map.entry(REGISTERED, "the agent of the host"),
            Map.entry(
                    new RedeemTicket(HOST, LIFE, 1, SESSION, new Fence(new LogPosition(8, 0)), false),
                    "the agent of the host"),
            Map.entry(new ReportInventory(HOST, LIFE, 2, LogPosition.NONE, List.of()), "the agent of the host"),
            Map.entry(
                    new ReportLoads(List.of(new HostLoad(HOST, LIFE, 5, 1, 2, LogPosition.NONE))),
                    "the primary, for agents"),
            Map.entry(new MarkHostLost(HOST, LIFE, Duration.ofSeconds(12)), "the primary, when a host is silent"),
            Map.entry(
                    new RunScheduleStep(new ScheduleId("night"), new LogPosition(9, 0), new LogTime(5), 1),
                    "the primary, when its time has come"),
            Map.entry(new AdmitNext(new PoolId("office")), "the primary, when a seat is free"),
            Map.entry(new ExpireQueue(10), "the primary, when a wait is over"),
            Map.entry(new KeepWaiting(List.of()), "each broker, for clients that wait"),
            Map.entry(new ReviewNotificationRule(new NotificationRuleId("lost")), "the primary, when it is due"),
            Map.entry(new RecordDelivery(new LogPosition(9, 0), ""), "the primary, when it was tried"),
            Map.entry(
                    new RedeemJoinToken(
                            new LogPosition(9, 0), "a".repeat(64), "b2", Optional.empty(), Optional.empty()),
                    "a broker, for a newcomer who shows the token"),
            Map.entry(
                    new RenewCertificate(JoinPurpose.HOST, "h1", "a".repeat(64), LogTime.ZERO, "a".repeat(64), ""),
                    "a broker, for the holder of a certificate"),
            Map.entry(new CreateAcmeChallenge("desk.example", "a".repeat(64)), "a portal that orders a certificate"),
            Map.entry(new DeleteAcmeChallenge("desk.example", "a".repeat(64)), "a portal, after the validation"),
            Map.entry(new ChallengeSignIn("a".repeat(64), "c"), "a portal, before a passkey or an enrollment"),
            Map.entry(
                    new VerifySecondFactor("a".repeat(64), FactorAttempt.wrong(FactorKind.TOTP), ""),
                    "a portal, when a person shows a second factor"),
            Map.entry(
                    new EnrollSecondFactor(
                            "a".repeat(64),
                            new NewFactor(new Credential(FactorKind.TOTP, "k", "s", ""), 1, "c"),
                            "",
                            ""),
                    "a portal, when a person adds one"),
            Map.entry(new RecordLogon(new SessionId(new LogPosition(9, 0)), "cn:m1", true), "a portal, at a logon"),
            Map.entry(
                    new ReportLogon(
                            new SessionId(new LogPosition(9, 0)),
                            new Fence(new LogPosition(9, 0)),
                            LogonOutcome.NO_DESKTOP,
                            "",
                            Optional.empty()),
                    "a gateway or a client, after a logon"),
            Map.entry(
                    new RecordShadow(new SessionId(new LogPosition(9, 0)), "user:helga", true, ShadowOutcome.DECLINED),
                    "a portal, for the help desk"),
            Map.entry(
                    new RegisterGateway(new GatewayId("gw1"), new GatewayProfile("1", "", List.of(), List.of()), false),
                    "a gateway"),
            Map.entry(new MarkGatewayDown(new GatewayId("gw1")), "the primary, when a gateway is silent"),
            Map.entry(new DeleteSignIn("a".repeat(64)), "a portal, when a person signs out"),
            Map.entry(
                    new UpdateSignIn("a".repeat(64), UpdateSignIn.Step.USE, List.of(), ""),
                    "a broker, when a sign-in is used"),
            Map.entry(
                    new RecordSignInFailures(
                            List.of(new SignInFailure(
                                    Optional.empty(),
                                    SignInFailure.Reason.WRONG_PASSWORD,
                                    new SignInSource("", ""),
                                    1)),
                            0),
                    "the primary, after failed sign-ins"),
            Map.entry(new ProposeAuthorities(NEW_CAS), "the primary, when a rotation has begun"),
            Map.entry(new AdvanceRotation(NEW_CAS, RotationPhase.TRUST), "the primary, when all brokers are ready"),
            Map.entry(new ConfirmRenewal(new RenewedKey("a".repeat(64))), "a broker, for a holder that has renewed"),
            Map.entry(new ReviewScaling(), "the primary, when a pool should have more hosts or fewer"),
            Map.entry(new ReviewPower(List.of()), "the primary, when a machine should start or stop"),
            Map.entry(
                    new PermitPowerCall(new HostId("h1"), new LogPosition(9, 0), Duration.ofSeconds(30)),
                    "the primary, before it stops or resets a machine"),
            Map.entry(
                    new PermitClone(
                            new HostId("h1"),
                            new LogPosition(9, 0),
                            new CloneIdentity(new Machine("kvm:vm1"), new UUID(0, 1).toString()),
                            "a".repeat(64),
                            Duration.ofSeconds(30)),
                    "the primary, before it creates a machine"),
            Map.entry(
                    new AdoptClone(
                            new HostId("h1"),
                            new PoolId("lab"),
                            new CloneIdentity(new Machine("kvm:vm1"), new UUID(0, 1).toString()),
                            Optional.empty()),
                    "the primary, for a desktop that the site has forgotten"),
            Map.entry(new AdoptDomain(new SiteDomain("corp.example", "")), "a broker, for a host or a portal"),
            Map.entry(new EnrollClone(new HostId("h1"), "a".repeat(64), "b".repeat(64)), "a clone, at its first boot"),
            Map.entry(
                    new ReportPower(new HostId("h1"), new LogPosition(9, 0), Optional.empty()),
                    "the primary, after a call of a driver"),
            Map.entry(
                    new MarkHostOff(new HostId("h1"), new LogPosition(9, 0)),
                    "the primary, when the machine of a lost host is off"),
            Map.entry(new ExpireLeases(10), "the primary, when a lease is over"));

    private CommandsWithoutVerb() {}
}
