package io.usher.node.wire;

/** Settings of earlier releases that can no longer be turned off. */
public final class AlwaysOn {
    private AlwaysOn() {}

    /** Returns the warning for a request to turn one off. */
    public static String notice(String key) {
        return key + " can no longer be turned off, so false is ignored; remove the setting";
    }
}
