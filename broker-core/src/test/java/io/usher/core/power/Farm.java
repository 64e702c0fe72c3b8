package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.AdmitNext;
import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.MarkHostOff;
import io.usher.core.command.PermitPowerCall;
import io.usher.core.command.Refusal;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportPower;
import io.usher.core.command.UpdatePool;
import io.usher.core.forecast.DuePower;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.core.state.StateImage;
import io.usher.core.state.StateImageBuilder;
import io.usher.core.transcript.StepText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A site with a clock, and the machines of its hosts as they really are. */
final class Farm {

    private final SortedMap<HostId, Guest> guests = new TreeMap<>();
    private final Hypervisor hypervisor = new Hypervisor(this);
    private Broker broker = Broker.empty();
    private LogTime now = LogTime.ZERO;
    private long index;
    private long highest;
    private boolean agentsRemember;

    Farm() {
        this(FeatureLevel.highest());
    }

    Farm(FeatureLevel level) {
        tell("FoundSite id=main featureLevel=" + level);
        agentsRemember = level.covers(FeatureLevel.KEPT_MACHINES);
    }

    /** Adds a pool with a desktop of the same name, and running hosts that are named after it and numbered from 1. */
    Farm pool(String id, int hosts, String settings) {
        boolean isDisposable =
                view().featureLevel().covers(FeatureLevel.HOME_FOLDERS) && !settings.contains("disposableHomes");
        accept("CreatePool id=" + id + " " + settings + (isDisposable ? " disposableHomes=true" : ""));
        accept("CreateResource id=" + id + " pools=[" + id + "]");
        for (int number = 1; number <= hosts; number++) {
            Guest guest = new Guest(this, new HostId(id + number), new PoolId(id));
            guests.put(guest.id, guest);
            guest.powerOn();
            guest.speak();
            accept("UpdateHost id=" + guest.id + " machine=kvm:" + guest.id);
        }
        return this;
    }

    /** Adds a pool with a desktop of the same name, and no hosts. */
    Farm templatePool(String id, int maxMachines, String settings, String power) {
        return pool(id, 0, settings + " power={template=kvm:one maxMachines=" + maxMachines + " " + power + "}");
    }

    void setTemplate(String pool, Optional<String> template, int maxMachines) {
        Pool known = view().pool(new PoolId(pool)).orElseThrow();
        PowerPolicy policy =
                known.settings().powerPolicy().withTemplate(template.map(id -> new Machine("kvm:" + id)), maxMachines);
        assertThat(apply(new UpdatePool(
                        known.id(), Optional.empty(), "", known.settings().with(policy))))
                .isInstanceOf(Answer.class);
    }

    void dedicate(String pool, DedicationMode mode) {
        Pool known = view().pool(new PoolId(pool)).orElseThrow();
        PoolSettings old = known.settings();
        PoolSettings next = new PoolSettings(
                old.method(),
                old.counters(),
                old.sessions(),
                old.hosts(),
                old.ticketLifetime(),
                old.minOpenHosts(),
                old.autoscale(),
                new DedicationPolicy(mode, Optional.empty()),
                old.routes(),
                old.power(),
                old.disposableHomes());
        apply(new UpdatePool(known.id(), Optional.empty(), "", next));
    }

    /** The agents are those of version 1.0.0. */
    Farm withoutMemory() {
        agentsRemember = false;
        return this;
    }

    boolean agentsRemember() {
        return agentsRemember;
    }

    Hypervisor hypervisor() {
        return hypervisor;
    }

    /** Replaces the site with one that begins with a backup. */
    void restore(StateImage backup) {
        highest = Math.max(highest, index) + 1_000_000;
        rollBack(backup.asNewSite(new SiteId("main"), highest));
    }

    /** All brokers go back to a snapshot, and do not know it. */
    void rollBack(StateImage snapshot) {
        Stream.concat(guests.values().stream(), hypervisor.allGuests()).forEach(Guest::loseBrokers);
        broker = Broker.restore(snapshot);
        index = snapshot.applied().index();
    }

    /** Applies a command in the language of the transcripts. */
    Reply tell(String command) {
        return apply(new StepText().read(command).command());
    }

    void accept(String command) {
        assertThat(tell(command)).as(command).isInstanceOf(Answer.class);
    }

    Reply apply(Command command) {
        return broker.apply(new CommandContext(new LogPosition(++index, 0), now, Optional.empty()), command)
                .reply();
    }

    /** Changes the power of every host behind the core's back. */
    void tamper(UnaryOperator<HostPower> change) {
        tamperWithHosts(host -> host.power().map(change).map(host::with).orElse(host));
    }

    void tamperWithHosts(UnaryOperator<Host> change) {
        if (view().hosts().stream().allMatch(host -> change.apply(host).equals(host))) {
            return;
        }
        StateImage image = broker.image();
        List<Host> hosts = image.hosts().stream().map(change).toList();
        broker = Broker.restore(new StateImageBuilder(image).hosts(hosts).build());
    }

    /** What the primary does every second, except for calling drivers. Time zones are one hour east. */
    void review() {
        apply(new ExpireLeases(100));
        DuePower.of(view(), now, zone -> 3_600).forEach(this::apply);
        for (Pool pool : List.copyOf(view().pools())) {
            for (int left = view().queueOf(pool.id()).size(); left > 0; left--) {
                apply(new AdmitNext(pool.id()));
            }
        }
    }

    /** Carries out the due action or probe of a host, with a driver that works. */
    void drive(HostId id) {
        if (host(id.value()).isFromTemplate()) {
            CloneCall.due(this, id, CloneCall.Bug.NONE).ifPresent(CloneCall::finish);
            return;
        }
        HostPower power = power(id.value());
        power.dueAction(now).ifPresent(action -> {
            if (action != PowerAction.START
                    && apply(new PermitPowerCall(id, power.order(), Duration.ofMinutes(1))) instanceof Refusal) {
                return;
            }
            guest(id.value()).obey(action);
            apply(new ReportPower(id, power.order(), Optional.empty()));
        });
        if (!guest(id.value()).isRunning() && DuePower.needsProbe(view(), host(id.value()), now)) {
            apply(new MarkHostOff(id, power(id.value()).order()));
        }
    }

    /** Reports that the due action of a host has failed. */
    void fail(String host, String reason) {
        assertThat(apply(new ReportPower(new HostId(host), power(host).order(), Optional.of(reason))))
                .isInstanceOf(Answer.class);
    }

    /** Lets primary, drivers and agents work without the passing of time, until a reset and a start can be over. */
    Farm settle() {
        for (int round = 0; round < 4; round++) {
            guests().forEach(Guest::speak);
            review();
            driveAll();
        }
        return this;
    }

    void driveAll() {
        view().hosts().stream().map(Host::id).toList().forEach(this::drive);
    }

    Farm after(Duration time) {
        now = now.plus(time);
        return this;
    }

    Reply click(String user, String resource) {
        return tell("AssignSession user=" + user + " resource=" + resource + " mayWait=1800s");
    }

    /** Returns the hosts that so many new users get, one after the other. */
    List<String> logOn(int users, String resource) {
        List<String> hosts = new ArrayList<>();
        while (hosts.size() < users) {
            String user = "user" + index;
            click(user, resource);
            settle().arrive();
            List<Session> sessions = view().sessionsOf(new UserName(user));
            hosts.add(sessions.isEmpty() ? "none" : sessions.get(0).host().value());
        }
        return hosts;
    }

    /** Lets every user with a ticket in. */
    void arrive() {
        for (Session session : List.copyOf(view().sessions())) {
            guestOf(session.host()).ifPresent(guest -> guest.admit(session));
        }
    }

    BrokerView view() {
        return broker.view();
    }

    LogTime now() {
        return now;
    }

    Host host(String id) {
        return view().host(new HostId(id)).orElseThrow();
    }

    HostPower power(String host) {
        return host(host).power().orElseThrow();
    }

    /** The power states of all hosts, in order of id. */
    List<PowerState> states() {
        return view().hosts().stream().map(Host::powerState).toList();
    }

    Guest guest(String host) {
        return guestOf(new HostId(host)).orElseThrow();
    }

    Optional<Guest> guestOf(HostId id) {
        return Optional.ofNullable(guests.get(id)).or(() -> view().host(id).flatMap(hypervisor::guestOf));
    }

    List<Guest> guests() {
        return Stream.concat(guests.values().stream(), hypervisor.guests().stream())
                .toList();
    }
}
