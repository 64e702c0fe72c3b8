package io.usher.node.config.option;

import java.util.List;

/** A configuration with mistakes; carries all of them. */
public final class ConfigurationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String command;
    private final transient List<String> complaints;

    ConfigurationException(String command, List<String> complaints) {
        super(String.join(System.lineSeparator(), complaints));
        this.command = command;
        this.complaints = List.copyOf(complaints);
    }

    /** Whose configuration it is, as {@link Configuration#command()}. */
    public String command() {
        return command;
    }

    /** Every mistake: its place, the option, what was expected and what was found. Never empty. */
    public List<String> complaints() {
        return complaints;
    }
}
