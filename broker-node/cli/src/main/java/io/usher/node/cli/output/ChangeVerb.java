package io.usher.node.cli.output;

import java.util.Locale;

/** The verb of the sentence that tells a person what a command changed. */
public enum ChangeVerb {
    ADD("Added"),
    APPLY("Applied"),
    CANCEL("Cancelled"),
    COPY("Copied"),
    CREATE("Created"),
    DELETE("Deleted"),
    DISABLE("Disabled"),
    ENABLE("Enabled"),
    GRANT("Granted"),
    KILL("Killed"),
    MOVE("Moved"),
    PROMOTE("Promoted"),
    PUBLISH("Published"),
    REMOVE("Removed"),
    REPLACE("Replaced"),
    REQUEST("Requested"),
    RESET("Reset"),
    RESUME("Resumed"),
    REVERT("Reverted"),
    REVOKE("Revoked"),
    ROTATE("Rotated"),
    SAVE("Saved"),
    SET("Set"),
    SIGN_OUT("Signed out"),
    START("Started"),
    UNLOCK("Unlocked"),
    UNPUBLISH("Unpublished"),
    UPDATE("Updated");

    private final String pastTense;

    ChangeVerb(String pastTense) {
        this.pastTense = pastTense;
    }

    /** As in "Created pool office." or, for a dry run, "Would create pool office." */
    String sentence(String object, boolean isDryRun) {
        String verb = isDryRun ? "Would " + name().toLowerCase(Locale.ROOT).replace('_', ' ') : pastTense;
        return verb + " " + Cell.of(object).text() + ".";
    }
}
