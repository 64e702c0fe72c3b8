package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Returns the owner of a process. An interface so that tests can simulate a failing directory service. */
interface OwnerNames {

    /**
     * Prefix for the number of an owner whose name cannot be found out, at present or at all. Names may consist of
     * digits, too.
     */
    String NUMBER = "#";

    /**
     * Returns the owner's name, or {@link #NUMBER} and the user id if there is no name.
     *
     * @param process its directory below {@code /proc}
     */
    String of(Path process) throws IOException;

    /** Returns the names of the operating system. */
    static OwnerNames real() {
        return process -> {
            String name = Files.getOwner(process).getName();
            // For an owner without a name, the JDK returns the user id as name.
            boolean isNumber = name.equals(String.valueOf(Files.getAttribute(process, "unix:uid")));
            return isNumber ? NUMBER + name : name;
        };
    }
}
