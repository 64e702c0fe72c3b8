package io.usher.node.wire;

/** Counts things in English. */
public final class Plural {
    private Plural() {}

    /** Such as "1 host", "2 hosts" or "0 entries". */
    public static String of(long count, String thing) {
        if (count == 1) {
            return "1 " + thing;
        }
        return count + " " + (thing.endsWith("ry") ? thing.substring(0, thing.length() - 1) + "ies" : thing + "s");
    }
}
