package io.usher.node.config.option;

/**
 * Where a value was given.
 *
 * @param source the kind of place
 * @param text the place as users know it: {@code usher.yaml:12}, {@code USHER_API_LISTEN} or {@code --api-listen}
 */
public record ValueOrigin(Source source, String text) {

    /** The kinds of places; a later one wins over an earlier one. */
    public enum Source {
        /** It was not given. */
        DEFAULT,
        /** The configuration file. */
        FILE,
        /** An environment variable. */
        ENVIRONMENT,
        /** The command line. */
        FLAG
    }

    public static final ValueOrigin NOWHERE = new ValueOrigin(Source.DEFAULT, "default");
}
