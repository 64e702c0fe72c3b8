package io.usher.it.cluster;

import io.usher.it.client.Endpoint;
import io.usher.node.command.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The output of an {@code usher} command, on both streams, and its exit status.
 *
 * @param status exit status
 */
public record CommandResult(int status, String output) {

    /** Runs a command against a broker and waits for its end. */
    public static CommandResult of(Endpoint asked, List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        all.add("--server");
        all.add(asked.host() + ":" + asked.port());
        return of(all);
    }

    /** Runs a command in this JVM, which takes a thirtieth of the time of a process. */
    public static CommandResult of(List<String> arguments) {
        return of(System.getenv(), arguments);
    }

    /** The same with these environment variables alone. */
    public static CommandResult of(Map<String, String> environment, List<String> arguments) {
        StringWriter output = new StringWriter();
        int status = Main.run(environment, new PrintWriter(output), arguments.toArray(String[]::new));
        return new CommandResult(status, output.toString());
    }
}
