package io.usher.node.command.setup;

import io.usher.node.agent.launch.HelperSetup;
import io.usher.node.command.system.SystemPrograms;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** The packages that a host needs for applications and messages. Usher's own package pulls in no X programs. */
final class HelperPackages {
    private static final String MESSAGES = "gxmessage";

    private final SystemPrograms programs;
    private final List<String> missing;

    HelperPackages(SystemPrograms programs) {
        this.programs = programs;
        HelperSetup machine = HelperSetup.ofThisMachine();
        this.missing = new HelperSetup(machine.sesmanFile(), programs.path(), machine.socket()).missingPackages();
    }

    /** Whether the session helper can start applications. */
    boolean areSufficient() {
        return missing.isEmpty();
    }

    /** Names what is missing, with the command that installs it. */
    void report(PrintWriter out) {
        boolean isRedHat = programs.has("dnf") && !programs.has("apt");
        // Red Hat has no gxmessage; zenity is the helper's second choice.
        String messages = isRedHat ? "zenity" : MESSAGES;
        List<String> packages = new ArrayList<>(missing);
        packages.replaceAll(name -> isRedHat && name.equals("x11-utils") ? "xprop" : name);
        if (!programs.has(MESSAGES) && !programs.has("zenity")) {
            packages.add(messages);
        }
        if (packages.isEmpty()) {
            return;
        }
        String install = (isRedHat ? "  dnf install " : "  apt install ") + String.join(" ", packages);
        out.println();
        if (areSufficient()) {
            out.println("Messages to users need one more package:");
            out.println(install);
        } else {
            out.println("Desktops work, but published applications need more packages:");
            out.println(install + " && usher host setup");
        }
    }
}
