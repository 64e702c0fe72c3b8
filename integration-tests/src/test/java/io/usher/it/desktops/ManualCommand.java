package io.usher.it.desktops;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command line that the manual shows after a prompt, such as {@code m1# usher cluster status}.
 *
 * @param machine a lab server, or {@link #WORKSTATION}
 */
record ManualCommand(String machine, String line) {
    static final String WORKSTATION = "me";

    private static final Pattern PROMPT = Pattern.compile("(m[123]#|h1#|t1#|box1#|me\\$) (\\S.*)");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```[^\n]*\n(.*?)^ *```");
    private static final Pattern FILE = Pattern.compile("(?s)# (/\\S+) on (\\w+)\n.*");
    private static final Pattern TOKEN = Pattern.compile("(usher (?:broker join|host join|login)) TOKEN");

    /** Reads the commands of a page in {@code broker-node/docs}. */
    static List<ManualCommand> onPage(String name) throws IOException {
        return parse(Files.readString(Path.of(System.getProperty("usher.source"), "broker-node", "docs", name)));
    }

    /**
     * Rejects any other line in a code block, so that a page cannot show a command that is never run. A block that
     * begins with {@code # PATH on MACHINE} becomes a command that writes it there.
     */
    static List<ManualCommand> parse(String markdown) {
        List<ManualCommand> commands = new ArrayList<>();
        Matcher block = BLOCK.matcher(markdown);
        while (block.find()) {
            Matcher file = FILE.matcher(block.group(1));
            if (file.matches()) {
                String write = "install -D -m 644 /dev/stdin " + file.group(1) + " <<'END'\n" + file.group() + "END";
                commands.add(new ManualCommand(file.group(2), write));
            } else {
                block.group(1).lines().map(String::strip).map(ManualCommand::of).forEach(commands::add);
            }
        }
        return commands;
    }

    private static ManualCommand of(String line) {
        Matcher prompt = PROMPT.matcher(line);
        if (!prompt.matches()) {
            throw new IllegalArgumentException("expected a prompt and a command, found: " + line);
        }
        return new ManualCommand(prompt.group(1).replaceFirst(".$", ""), prompt.group(2));
    }

    /** Returns the line with each {@code TOKEN} copied from the output of {@code usher site create}. */
    String withTokensFrom(String output) {
        return TOKEN.matcher(line).replaceAll(command -> {
            Matcher printed = Pattern.compile(command.group(1) + " usher_\\S+").matcher(output);
            if (!printed.find()) {
                throw new IllegalArgumentException("no token for '" + command.group(1) + "' in: " + output);
            }
            return Matcher.quoteReplacement(printed.group());
        });
    }
}
