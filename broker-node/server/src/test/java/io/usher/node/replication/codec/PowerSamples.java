package io.usher.node.replication.codec;

import io.usher.core.command.AdoptClone;
import io.usher.core.command.Command;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.DeleteBinding;
import io.usher.core.command.EnrollClone;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitClone;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReportPower;
import io.usher.core.command.ResumePool;
import io.usher.core.command.ReviewPower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.HostFiles;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostMemory;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.CloneIdentity;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.Holiday;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerPermit;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.power.Timetable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The power of a host, the policy of a pool and their commands, with no field at its default. */
final class PowerSamples {

    private static final HostId ID = new HostId("h1");
    private static final LogPosition ORDER = new LogPosition(7, 1);

    static final PowerPolicy POLICY = new PowerPolicy(
            true,
            1,
            2,
            Duration.ofMillis(3_001),
            Duration.ofMillis(4_001),
            true,
            true,
            new Timetable(
                    "America/Lima",
                    List.of(new ScheduledMinimum("mon-fri 07:30-18:00", 5)),
                    List.of(new Holiday("2027-01-01"))));

    static final HostSettings SETTINGS = HostSettings.DEFAULTS.withMachine(Optional.of(new Machine("kvm:vm1")));

    private static final CloneIdentity IDENTITY =
            new CloneIdentity(new Machine("kvm:h1-0badc0de"), "0badc0de-0000-4000-8000-000000000001");

    private static final HostClone CLONE = new HostClone(
            2,
            new Machine("kvm:image"),
            CloneStage.PROVEN,
            true,
            Optional.of(IDENTITY),
            List.of("a".repeat(64), "b".repeat(64)),
            Optional.of("c".repeat(64)),
            Optional.of(new PowerPermit(new LogTime(5_000), true)));

    static final HostPower POWER = new HostPower(
            PowerState.FAILED,
            new LogTime(1_000),
            ORDER,
            PowerCause.IDLE,
            true,
            MachineUse.CLEAN,
            Optional.of(new PowerPermit(new LogTime(2_000), true)),
            true,
            Optional.of(new PowerFailure(PowerAction.STOP, "no answer", new LogTime(3_000), 2)),
            Optional.of(new LogTime(4_000)),
            true,
            Optional.of(CLONE));

    private static final BindingOwner OWNER = new BindingOwner(DedicationMode.DEVICE, "pc-1");

    static final HostFiles FILES = new HostFiles(true, Optional.of(OWNER), 80, true, true);

    /** Commands of earlier levels with the fields of level 7. */
    static final List<Command> WITH_FILES = List.of(
            new DeleteBinding(ID, true),
            new RegisterHost(ID, new PoolId("lab"), "agent", "h1:3389", HostSettings.DEFAULTS)
                    .with(Optional.of(new HostMemory(90, ORDER, Optional.of(OWNER), 80))));

    static final List<Command> COMMANDS = List.of(
            new ControlHostPower(ID, PowerAction.RESET),
            new PermitPowerCall(ID, ORDER, Duration.ofMillis(30_001)),
            new ReportPower(ID, ORDER, Optional.of("no answer")),
            new MarkHostOff(ID, ORDER),
            new PermitClone(ID, ORDER, IDENTITY, "a".repeat(64), Duration.ofMillis(30_001)),
            new EnrollClone(ID, "a".repeat(64), "c".repeat(64)),
            new AdoptClone(ID, new PoolId("lab"), IDENTITY, Optional.of(new Machine("kvm:gone"))),
            new ResumePool(new PoolId("lab")),
            new ReviewPower(List.of(new UtcOffset("America/Lima", -18_000))));

    private PowerSamples() {}
}
