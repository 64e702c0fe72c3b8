package io.usher.node.config.option;

import java.util.List;

/**
 * One kind of configuration, of a broker, an agent or a gateway: its options, and how they become a record.
 *
 * @param <C> the record
 */
public interface Configuration<C> {

    /** The command that uses it: {@code server}, {@code agent} or {@code gateway}. */
    String command();

    /** Its options in the order of the sample. */
    List<Option<?>> options();

    /**
     * Reads those that one process is to run together, in the order of the sources.
     *
     * @param sources at least one
     * @throws ConfigurationException if one of them is invalid or two conflict; it lists every mistake
     */
    List<Loaded<C>> loadAll(List<Sources> sources);

    /** Checks that this machine has the certificates, addresses and programs that the settings name. */
    void checkMachine(Settings settings, MachineChecks machine);

    /** Valid values that are probably mistakes, as warnings for the log. */
    default List<String> doubts(Settings settings) {
        return List.of();
    }

    /**
     * Reads one.
     *
     * @throws ConfigurationException if it is invalid; the exception lists every mistake
     */
    default Loaded<C> load(Sources sources) {
        return loadAll(List.of(sources)).get(0);
    }
}
