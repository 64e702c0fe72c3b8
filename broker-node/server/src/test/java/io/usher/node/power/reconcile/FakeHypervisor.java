package io.usher.node.power.reconcile;

import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.PowerDriver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A driver whose machines are on at first, and obey at once unless a test says otherwise. */
final class FakeHypervisor implements PowerDriver {

    /** Runs in each call before it takes effect. */
    @FunctionalInterface
    interface Behavior {
        /** Returns whether the machine obeys. */
        boolean on(String operation) throws DriverException, InterruptedException;
    }

    final Set<String> off = ConcurrentHashMap.newKeySet();
    /** Each call but those for the state, as "stop h1". */
    final List<String> calls = new CopyOnWriteArrayList<>();

    volatile boolean isBackedUp;

    private volatile Behavior behavior = operation -> true;

    void behave(Behavior next) {
        behavior = next;
    }

    @Override
    public State state(DriverCall call) throws DriverException, InterruptedException {
        behavior.on("state");
        return off.contains(call.machine()) ? State.OFF : State.ON;
    }

    @Override
    public void start(DriverCall call) throws DriverException, InterruptedException {
        if (obeys("start", call)) {
            off.remove(call.machine());
        }
    }

    @Override
    public void stop(DriverCall call) throws DriverException, InterruptedException {
        if (obeys("stop", call)) {
            off.add(call.machine());
        }
    }

    @Override
    public void reset(DriverCall call) throws DriverException, InterruptedException {
        if (obeys("reset", call)) {
            off.add(call.machine());
        }
    }

    private boolean obeys(String operation, DriverCall call) throws DriverException, InterruptedException {
        calls.add(operation + " " + call.machine());
        if (isBackedUp) {
            throw DriverException.busy("backup");
        }
        return behavior.on(operation);
    }
}
