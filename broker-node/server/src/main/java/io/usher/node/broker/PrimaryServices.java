package io.usher.node.broker;

import io.usher.node.api.SiteGrpc;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Calls;
import io.usher.node.api.membership.AutomaticUpgrade;
import io.usher.node.api.membership.BrokerAddition;
import io.usher.node.api.membership.BrokerGrpc;
import io.usher.node.api.membership.InvitedBrokers;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.signin.SignInAttemptGrpc;
import io.usher.node.api.signin.SignInAttempts;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.condition.Condition;
import io.usher.node.peer.GatewayTestRelay;
import io.usher.node.peer.GrpcForwarder;
import io.usher.node.peer.PeerStatuses;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.replication.GroupControl;
import io.usher.node.telemetry.BuildVersion;
import java.util.List;

/** Builds the services that only the primary can serve. A secondary forwards their calls. */
final class PrimaryServices {

    private final JoiningBrokers joiningBrokers = new JoiningBrokers();
    private final Calls calls;
    private final WatchStreams watches;
    private final PeerStatuses others;
    private final StaffAccounts staff;
    private final GroupControl control;
    private final PrimaryCalls forwarding;
    private final BrokerAddition admissions;
    private final SignInAttempts attempts;
    private final SupportedLevels levels;
    private final BackupWiring backups;
    private final AutomaticUpgrade upgrade;
    private final GatewayTestRelay gatewayTests;

    record Services(BrokerGrpc brokers, SiteGrpc site, SignInAttemptGrpc attempts) {}

    PrimaryServices(
            Calls calls,
            BrokerServices.Foundation parts,
            WatchStreams watches,
            PeerStatuses others,
            StaffAccounts staff,
            BackupWiring backups) {
        this.calls = calls;
        this.watches = watches;
        this.others = others;
        this.staff = staff;
        control = parts.replication().control();
        forwarding = new PrimaryCalls(control, new GrpcForwarder(parts.replication()::otherPrimary, parts.channels()));
        admissions = new BrokerAddition(control, joiningBrokers);
        attempts = new SignInAttempts(calls);
        levels = new SupportedLevels(control.self(), BuildVersion.text(), others);
        this.backups = backups;
        upgrade = new AutomaticUpgrade(
                calls, parts.replication(), control::leading, upgrade(forwarding), System::nanoTime);
        gatewayTests = new GatewayTestRelay(calls, control, forwarding);
    }

    /** Begins to add invited brokers to the group, and to finish an upgrade. */
    void begin(BrokerThreads threads) {
        threads.repeat(InvitedBrokers.TICK, new InvitedBrokers(calls, control, admissions)::tick);
        threads.repeat(AutomaticUpgrade.TICK, upgrade::tick);
    }

    Services forClients() {
        return services(forwarding);
    }

    /** A call from another broker is not forwarded again. */
    Services forPeers() {
        return services(PrimaryCalls.hereOnly(control));
    }

    private Services services(PrimaryCalls primary) {
        return new Services(
                new BrokerGrpc(calls, watches, primary, admissions, others),
                new SiteGrpc(calls, upgrade(primary)),
                new SignInAttemptGrpc(calls, primary, attempts, staff));
    }

    private SiteUpgrade upgrade(PrimaryCalls primary) {
        return new SiteUpgrade(primary, levels, backups::saveBeforeUpgrade);
    }

    List<Condition> upgradeConditions() {
        return upgrade.conditions();
    }

    JoiningBrokers joiningBrokers() {
        return joiningBrokers;
    }

    GatewayTestRelay gatewayTests() {
        return gatewayTests;
    }
}
