package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.CreatePool;
import io.usher.core.command.HostLoad;
import io.usher.core.command.ReportLoads;
import io.usher.core.command.UpdateHost;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.proto.internal.v1.HostRecord;
import io.usher.proto.internal.v1.PoolRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class PowerCodecTest {

    @Test
    void keepsMachinesAndPoliciesInCommands() {
        Command pool = new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS.with(PowerSamples.POLICY));
        Command host = new UpdateHost(new HostId("h1"), Optional.empty(), PowerSamples.SETTINGS);
        for (Command command : List.of(pool, host, new ChangeSettings(List.of(pool), 1))) {
            Proposal proposal = new Proposal(Optional.empty(), command);
            assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
        }
    }

    @Test
    void keepsThePowerOfAHost() {
        Host host = ModelSamples.HOST
                .withSettings(PowerSamples.SETTINGS, ModelSamples.HOST.changed())
                .with(PowerSamples.POWER);
        RecordCodec<Host> codec = new RecordCodec<>(Host.class, HostRecord.getDescriptor(), "a host");

        assertThat(codec.decode(codec.encode(host).newCodedInput())).isEqualTo(host);
    }

    @Test
    void keepsLoginsInReports() {
        Host host = ModelSamples.HOST;
        Command report = new ReportLoads(List.of(new HostLoad(
                host.id(), host.incarnation(), 0, 0, 0, host.changed(), List.of(), OptionalInt.empty(), 0, false, 2)));
        Proposal proposal = new Proposal(Optional.empty(), report);

        assertThat(CommandCodec.decode(CommandCodec.encode(proposal))).isEqualTo(proposal);
    }

    @Test
    void keepsTemplatesAndTheirVersions() {
        PoolSettings settings =
                PoolSettings.DEFAULTS.with(PowerSamples.POLICY.withTemplate(Optional.of(new Machine("kvm:one")), 40));
        Pool created = new Pool(new PoolId("lab"), "", settings, new LogPosition(7, 1));
        Pool pool = created.with(created.rollout()
                .succeeded(1)
                .towards(Optional.of(new Machine("kvm:two")))
                .succeeded(2)
                .towards(Optional.of(new Machine("kvm:three")))
                .failed(3, PowerAction.CREATE, "no space", new LogTime(1_000))
                .withRestored(true));
        RecordCodec<Pool> codec = new RecordCodec<>(Pool.class, PoolRecord.getDescriptor(), "a pool");

        assertThat(codec.decode(codec.encode(pool).newCodedInput())).isEqualTo(pool);
    }
}
