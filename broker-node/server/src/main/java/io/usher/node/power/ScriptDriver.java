package io.usher.node.power;

import java.util.List;

/** Runs an administrator's program as {@code PROGRAM start|stop|reset|state MACHINE HOST}. */
final class ScriptDriver implements PowerDriver {

    private final DriverProgram program;

    ScriptDriver(List<String> command) {
        this.program = new DriverProgram(command);
    }

    @Override
    public State state(DriverCall call) throws DriverException, InterruptedException {
        return switch (run("state", call)) {
            case "on" -> State.ON;
            case "off" -> State.OFF;
            default -> throw new DriverException("'state' printed neither 'on' nor 'off'");
        };
    }

    @Override
    public void start(DriverCall call) throws DriverException, InterruptedException {
        run("start", call);
    }

    @Override
    public void stop(DriverCall call) throws DriverException, InterruptedException {
        run("stop", call);
    }

    @Override
    public void reset(DriverCall call) throws DriverException, InterruptedException {
        run("reset", call);
    }

    private String run(String verb, DriverCall call) throws DriverException, InterruptedException {
        return program.run(call, verb, call.machine(), call.host());
    }
}
