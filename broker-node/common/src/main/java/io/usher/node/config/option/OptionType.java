package io.usher.node.config.option;

import java.util.Optional;

/** How a written value becomes the value of an option. */
public interface OptionType<T> {

    /** Reads a value; complains and returns nothing if it cannot. */
    Optional<T> read(String key, RawValue raw, ConfigErrors complaints);

    /** Writes a value as a YAML value that {@link #read} reads again. */
    String write(T value);

    /** A short word for help texts, upper case. */
    String label();
}
