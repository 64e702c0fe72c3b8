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

    private static final Pattern PROMPT = Pattern.compile("(m[123]#|h1#|me\\$) (\\S.*)");
    private static final Pattern TOKEN = Pattern.compile("(usher (?:broker join|host join|login)) TOKEN");

    /** Reads the commands of a page in {@code broker-node/docs}. */
    static List<ManualCommand> onPage(String name) throws IOException {
        return parse(Files.readString(Path.of(System.getProperty("usher.source"), "broker-node", "docs", name)));
    }

    /** Rejects any other line in a code block, so that a page cannot show a command that is never run. */
    static List<ManualCommand> parse(String markdown) {
        List<ManualCommand> commands = new ArrayList<>();
        boolean inBlock = false;
        for (String line : markdown.lines().map(String::strip).toList()) {
            if (line.startsWith("```")) {
                inBlock = !inBlock;
            } else if (inBlock) {
                Matcher prompt = PROMPT.matcher(line);
                if (!prompt.matches()) {
                    throw new IllegalArgumentException("expected a prompt and a command, found: " + line);
                }
                commands.add(new ManualCommand(prompt.group(1).substring(0, 2), prompt.group(2)));
            }
        }
        return commands;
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
