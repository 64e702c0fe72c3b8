package io.usher.node.command.setup;

import io.usher.node.agent.logon.PamRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * xrdp's PAM rules on this machine. Their first rule lets in users of a portal with a one-time password of the agent.
 *
 * @param program checks such a password
 */
public record XrdpPamFile(MachineFolders folders, Path program) {

    /** With the program of the installation that is running. */
    public static XrdpPamFile of(MachineFolders folders) {
        return new XrdpPamFile(folders, InstalledFiles.inLib(PamRule.PROGRAM));
    }

    private Path file() {
        return folders.etc("pam.d").resolve(PamRule.SERVICE);
    }

    /** Puts the rule before all others. */
    SetupStep addRule() {
        return new Change(
                "let xrdp accept one-time passwords of the agent, for users of a portal: first rule in " + file(),
                List.of(SystemFiles.encode(PamRule.of(program))));
    }

    /** Leaves the other rules as they are. */
    public SetupStep removeRule() {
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
                    : "skip one-time passwords for the portal, because " + file() + " does not exist";
        }

        @Override
        public List<String> details() {
            return Files.exists(file())
                    ? rules.stream().map(SystemFiles::decode).toList()
                    : List.of();
        }

        @Override
        public boolean isDone() {
            return !Files.exists(file()) || wanted().equals(present());
        }

        @Override
        public void run() {
            SystemFiles.write(file(), String.join("\n", wanted()) + "\n", file());
        }

        private List<String> present() {
            return SystemFiles.read(file()).lines().toList();
        }

        /** A rule that an administrator has moved stays in its place. */
        private List<String> wanted() {
            List<String> lines = new ArrayList<>(present());
            lines.removeIf(line -> PamRule.programOf(line).isPresent() && !rules.contains(line));
            if (!lines.containsAll(rules)) {
                lines.addAll(!lines.isEmpty() && lines.get(0).startsWith("#%PAM") ? 1 : 0, rules);
            }
            return lines;
        }
    }
}
