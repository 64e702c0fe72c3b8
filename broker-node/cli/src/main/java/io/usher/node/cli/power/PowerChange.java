package io.usher.node.cli.power;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.ConnectionOptions;
import io.usher.node.cli.option.NameConverter;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.PowerText;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.TemplateText;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.output.table.HostTable;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.Power;
import io.usher.proto.v1.ResponseHeader;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The host whose machine a command starts, stops or resets; waits for the result and prints it. */
final class PowerChange {

    private static final long PAUSE_MILLIS = 250;
    private static final Set<Power.State> IN_PROGRESS = Set.of(
            Power.State.STATE_STARTING,
            Power.State.STATE_STOPPING,
            Power.State.STATE_RESETTING,
            Power.State.STATE_CREATING,
            Power.State.STATE_DELETING);

    @Parameters(paramLabel = "HOST", converter = NameConverter.Host.class, description = "The host.")
    private String name;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = ConnectionOptions.DurationConverter.class,
            description = "Wait up to this time for the result, and fail if the machine does. Without it, the command"
                    + " returns as soon as the request is accepted.")
    private Optional<Duration> wait = Optional.empty();

    String name() {
        return name;
    }

    /** The answers to all three calls have the fields of a read. */
    static GetHostResponse accepted(ResponseHeader header, Host host) {
        return GetHostResponse.newBuilder().setHeader(header).setHost(host).build();
    }

    /** @param action start, stop or reset */
    ExitCode finish(
            String action, GetHostResponse accepted, BrokerClient broker, Printer printer, Supplier<Instant> now) {
        String what = "a " + action + " of host " + Wording.id(name);
        boolean waits = wait.isPresent() && !broker.settings().isDryRun();
        GetHostResponse latest = waits ? await(accepted, broker, wait.orElseThrow()) : accepted;
        Host host = latest.getHost();
        if (waits && host.getPower().getState() == Power.State.STATE_FAILED) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "host " + Wording.id(name) + " " + PowerText.failure(host).orElse("failed"),
                    "its machine is " + TemplateText.machine(host),
                    "fix the cause and run the command again");
        }
        if (waits && action.equals("start") && host.getPower().getState() == Power.State.STATE_ABSENT) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "host " + Wording.id(name) + " failed to start",
                    "its clone has failed, and was deleted",
                    "see 'usher pool get " + Wording.id(host.getPool()) + "'");
        }
        printer.one(latest, host, HostTable.at(now.get()));
        printer.summary(
                ChangeVerb.REQUEST,
                what + "; it is " + Wording.word(host.getPower().getState()));
        return ExitCode.DONE;
    }

    private GetHostResponse await(GetHostResponse accepted, BrokerClient broker, Duration limit) {
        long begun = System.nanoTime();
        GetHostResponse latest = accepted;
        while (IN_PROGRESS.contains(latest.getHost().getPower().getState())) {
            if (Duration.ofNanos(System.nanoTime() - begun).compareTo(limit) >= 0) {
                throw unfinished(ExitCode.PARTLY_DONE, latest.getHost());
            }
            pause(latest.getHost());
            latest = broker.call(
                    HostServiceGrpc.getGetHostMethod(),
                    GetHostRequest.newBuilder().setName(name).build());
        }
        return latest;
    }

    private void pause(Host host) {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unfinished(ExitCode.INTERRUPTED, host);
        }
    }

    private CommandFailedException unfinished(ExitCode exit, Host host) {
        return new CommandFailedException(
                exit,
                "host " + Wording.id(name) + " is still "
                        + Wording.word(host.getPower().getState()),
                "the brokers continue",
                "see 'usher host get " + Wording.id(name) + "'");
    }
}
