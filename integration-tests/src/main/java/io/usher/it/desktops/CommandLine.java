package io.usher.it.desktops;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.usher.it.client.Endpoint;
import io.usher.node.command.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs the {@code usher} command with JSON output. It runs in this JVM: the stories poll with it, and a process for
 * each call would take one of two cores from the desktops.
 */
public final class CommandLine {
    private final String servers;

    /** Creates a command line for the brokers of a site. */
    public CommandLine(List<Endpoint> brokers) {
        this.servers = brokers.stream().map(Endpoint::address).collect(Collectors.joining(","));
    }

    /**
     * Runs one command and reads its answer.
     *
     * @param answer takes the answer's fields
     * @throws IllegalStateException if the command fails; says what it printed
     */
    <B extends Message.Builder> B ask(B answer, String... arguments) {
        String output = run(arguments);
        try {
            JsonFormat.parser().merge(output, answer);
            return answer;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("expected JSON from usher " + List.of(arguments) + ", found " + output, e);
        }
    }

    /** Runs one command and returns what it printed. */
    public String run(String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add("--server=" + servers);
        // Real desktops keep a small machine busy; a slow answer is no failure here.
        command.add("--timeout=60s");
        command.add("--output=json");
        StringWriter output = new StringWriter();
        int exit = Main.run(new PrintWriter(output), command.toArray(String[]::new));
        if (exit != 0) {
            throw new IllegalStateException("usher " + command + " ended with " + exit + ": " + output);
        }
        return output.toString();
    }
}
