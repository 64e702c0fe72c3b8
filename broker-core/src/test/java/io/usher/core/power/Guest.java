package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.HostLoad;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RedeemTicket;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportInventory;
import io.usher.core.command.ReportLoads;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HealthReport;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostMemory;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A machine with its agent and its users. It fails the test when it is switched off under one of them. */
final class Guest {

    static final String UNDER_A_USER = "switched off under a user";
    static final String USED_BEFORE = GuestDisk.USED_BEFORE;
    static final String LINKED_DESKTOP = "a linked clone, and became a personal desktop";

    final HostId id;

    private final Farm farm;
    final PoolId pool;
    private final SortedMap<SessionId, InventoryEntry> sessions = new TreeMap<>();
    private String name = "run";
    private BooleanSupplier isAccepted = () -> true;
    private boolean isRunning;
    private boolean isShuttingDown;
    private final GuestDisk disk = new GuestDisk(Optional.of(new UserName("installer")));
    private boolean isLinked;
    private boolean isConnected;
    private int boots;
    private List<HealthProblem> problems = List.of();
    private Optional<HomeLocation> homes = Optional.empty();
    private int logins;
    private int memoryPercent = 30;
    private long epoch;
    private int arrivals;

    Guest(Farm farm, HostId id, PoolId pool) {
        this.farm = farm;
        this.id = id;
        this.pool = pool;
    }

    /** The guest of a new clone. Its agent speaks only once it has joined, and while the site accepts its key. */
    Guest(Farm farm, Host host, String uuid, BooleanSupplier isAccepted) {
        this(farm, host.id(), host.pool());
        isLinked = !host.cloned().orElseThrow().personal();
        this.name = uuid;
        this.isAccepted = isAccepted;
        disk.removeFiles();
    }

    void obey(PowerAction action) {
        if (action == PowerAction.START) {
            powerOn();
            return;
        }
        // A user whose session was given up while its host was lost has moved to another one.
        assertThat(sessions.keySet()).as("%s is %s", id, UNDER_A_USER).noneMatch(this::isLive);
        assertThat(logins).as("%s is %s", id, UNDER_A_USER).isZero();
        crash();
        if (action == PowerAction.RESET) {
            disk.removeFiles();
            disk.forget();
        }
    }

    void powerOn() {
        boots += isRunning ? 0 : 1;
        isRunning = true;
    }

    /** Goes off for a reason that is not the brokers'. */
    void crash() {
        isRunning = false;
        isShuttingDown = false;
        logins = 0;
        sessions.clear();
    }

    /** Accepts a request to shut down, and takes its time. */
    void beginShutdown() {
        isShuttingDown = isRunning;
    }

    void finishShutdown() {
        if (isShuttingDown) {
            obey(PowerAction.STOP);
        }
    }

    /** The agent registers, and reports its sessions and load. */
    void speak() {
        register();
        if (isRunning && isAccepted.getAsBoolean()) {
            sessions.keySet()
                    .removeIf(session -> !isLive(session)
                            || farm.view().session(session).orElseThrow().isLoggingOff());
            ReportInventory inventory = new ReportInventory(
                    id, incarnation(), ++epoch, farm.view().applied(), List.copyOf(sessions.values()), List.of());
            HealthReport health = new HealthReport(problems, List.of(), new HostFindings(homes, false), List.of());
            farm.apply(isBroken() || homes.isPresent() ? inventory.with(health) : inventory);
            reportLoad();
            record();
        }
    }

    private void reportLoad() {
        farm.apply(new ReportLoads(List.of(new HostLoad(
                id,
                incarnation(),
                0,
                (long) memoryPercent << 30,
                100L << 30,
                farm.view().applied(),
                List.of(),
                OptionalInt.of(0),
                1,
                false,
                logins))));
    }

    /** The fault survives restarts and resets. */
    void breakDown(HealthCause cause) {
        problems = List.of(new HealthProblem(cause, ""));
    }

    void keepHomes(HomeLocation location) {
        homes = Optional.of(location);
    }

    boolean hasHomeFolders() {
        return filesOf().isPresent() && !homes.equals(Optional.of(HomeLocation.REMOTE));
    }

    void repair() {
        problems = List.of();
    }

    boolean isBroken() {
        return !problems.isEmpty();
    }

    /** Whether it has a login that the brokers cannot know to be current. */
    boolean hasUnseenLogin() {
        Host host = farm.host(id.value());
        return logins > 0 && (!host.isUp() || host.status().load().logins() == 0);
    }

    void useMemory(int percent) {
        memoryPercent = percent;
        speak();
    }

    void logInBySsh() {
        logins++;
        speak();
    }

    void register() {
        if (isRunning && isAccepted.getAsBoolean()) {
            Optional<HostMemory> memory = Optional.of(disk.memory()).filter(kept -> farm.agentsRemember());
            isConnected = farm.apply(
                            new RegisterHost(id, pool, name + boots, id + ":3389", HostSettings.DEFAULTS).with(memory))
                    instanceof Answer;
            if (isConnected) {
                record();
            }
        }
    }

    /** The primary has not heard the agent for too long. */
    void fallSilent() {
        farm.apply(new MarkHostLost(id, incarnation(), Duration.ofMinutes(1)));
    }

    void admit(Session session) {
        if (!isRunning
                || !isConnected
                || !farm.host(id.value()).registration().agentInstance().equals(name + boots)) {
            return;
        }
        Reply reply = farm.apply(new RedeemTicket(
                id, incarnation(), ++epoch, session.id(), session.grant().fence(), false));
        if (reply instanceof Answer) {
            PoolSettings settings = farm.view().pool(pool).orElseThrow().settings();
            assertThat(isLinked && settings.dedication().isOn() && isNew(session))
                    .as("%s is %s", id, LINKED_DESKTOP)
                    .isFalse();
            disk.arrive(id, session.user(), isNew(session) ? settings : PoolSettings.DEFAULTS);
            arrivals++;
            list(session.id(), session.user(), ObservedState.ACTIVE);
            record();
        }
    }

    /** Whether it was assigned by the present settings of its pool. */
    private boolean isNew(Session session) {
        return session.created().compareTo(farm.view().pool(pool).orElseThrow().changed()) > 0;
    }

    private void record() {
        disk.record(farm.host(id.value()), farm.view().applied().index(), !sessions.isEmpty());
    }

    /** The brokers are gone, and the users go home. */
    void loseBrokers() {
        isConnected = false;
        logOffAll();
    }

    /** No driver tells how a forgotten clone was made, so an administrator may bind a linked one. */
    void adopt() {
        isLinked = false;
    }

    GuestDisk disk() {
        return disk;
    }

    void disconnectAll() {
        new TreeMap<>(sessions).forEach((session, entry) -> list(session, entry.user(), ObservedState.DISCONNECTED));
    }

    void logOffAll() {
        logins = 0;
        sessions.clear();
    }

    Optional<UserName> filesOf() {
        return disk.filesOf();
    }

    boolean isRunning() {
        return isRunning;
    }

    boolean isShuttingDown() {
        return isShuttingDown;
    }

    int boots() {
        return boots;
    }

    int arrivals() {
        return arrivals;
    }

    private void list(SessionId session, UserName user, ObservedState state) {
        sessions.put(session, new InventoryEntry(session.toString(), Optional.of(session), user, state, false));
    }

    private boolean isLive(SessionId session) {
        return farm.view()
                .session(session)
                .filter(found -> found.state() != SessionState.ENDED)
                .isPresent();
    }

    private HostIncarnation incarnation() {
        return farm.host(id.value()).incarnation();
    }
}
