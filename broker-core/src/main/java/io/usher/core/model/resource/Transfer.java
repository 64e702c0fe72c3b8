package io.usher.core.model.resource;

import java.util.List;

/** A way in which data moves between a user's device and a session. */
public enum Transfer {
    /** Pasting into the session. */
    CLIPBOARD_TO_HOST,
    /** Copying out of the session. */
    CLIPBOARD_FROM_HOST,
    /** Uploading. */
    FILES_TO_HOST,
    /** Downloading. */
    FILES_FROM_HOST;

    public static final List<Transfer> ALL = List.of(values());

    /** Returns each of them once, in the order of their declaration. */
    public static List<Transfer> sorted(List<Transfer> transfers) {
        return transfers.isEmpty()
                ? List.of()
                : ALL.stream().filter(transfers::contains).toList();
    }
}
