package io.usher.node.cli.setup;

import io.usher.node.agent.logon.PamRule;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * xrdp's PAM rules on this machine. Their first rule lets in users of a portal with a one-time password of the agent.
 *
 * @param program checks such a password
 */
record XrdpPamFile(MachineFolders folders, Path program) {

    /** Commands start from this jar where the installation has it, one folder below all others. */
    private static final String MERGED_JAR = "commands/usher.jar";

    /** With the program of the installation that is running, which lies in its folder {@code lib}. */
    static XrdpPamFile of(MachineFolders folders) {
        try {
            Path jar = Path.of(XrdpPamFile.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            String program = jar.endsWith(MERGED_JAR) ? "../" + PamRule.PROGRAM : PamRule.PROGRAM;
            return new XrdpPamFile(folders, jar.resolveSibling(program).normalize());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the class path consists of files", e);
        }
    }

    private Path file() {
        return folders.etc("pam.d").resolve(PamRule.SERVICE);
    }

    /** Puts the rule before all others. */
    SetupStep addRule() {
        return new Change(
                "let xrdp accept one-time passwords of the agent, for users of a portal: first rule in " + file(),
                List.of(PamRule.of(program)));
    }

    /** Leaves the other rules as they are. */
    SetupStep removeRule() {
        return new Change("remove the rule for one-time passwords from " + file(), List.of());
    }

    private final class Change implements SetupStep {
        private final String what;
        private final List<String> rules;

        Change(String what, List<String> rules) {
            this.what = what;
            this.rules = rules;
        }

        @Override
        public String what() {
            return Files.exists(file())
                    ? what
                    : "do without one-time passwords for portals, since " + file() + " does not exist";
        }

        @Override
        public List<String> details() {
            return Files.exists(file()) ? rules : List.of();
        }

        @Override
        public boolean isDone() {
            try {
                return !Files.exists(file()) || wanted().equals(Files.readAllLines(file()));
            } catch (IOException e) {
                throw WrittenConfiguration.failed(file(), e);
            }
        }

        /** Replaces the file in one step, since users log on meanwhile. */
        @Override
        public void run() {
            try {
                Path real = file().toRealPath();
                Path next = real.resolveSibling(real.getFileName() + ".new");
                Files.copy(real, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
                Files.write(next, wanted(), StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
                Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                throw WrittenConfiguration.failed(file(), e);
            }
        }

        /** A rule that an administrator has moved stays in its place. */
        private List<String> wanted() throws IOException {
            List<String> lines = new ArrayList<>(Files.readAllLines(file()));
            lines.removeIf(line -> PamRule.programOf(line).isPresent() && !rules.contains(line));
            if (!lines.containsAll(rules)) {
                lines.addAll(!lines.isEmpty() && lines.get(0).startsWith("#%PAM") ? 1 : 0, rules);
            }
            return lines;
        }
    }
}
