package io.usher.node.process;

import java.util.regex.Pattern;

/** Describes why a program could not be started, in the same words on every JDK. */
public final class ProgramErrors {

    /** How older and newer JDKs wrap the operating system's text. */
    private static final Pattern ERROR_NUMBER = Pattern.compile("error=\\d+, |Exec failed, error: \\d+ \\((.*)\\) *");

    private ProgramErrors() {}

    /** Returns the message of the failure, ending in a text such as "No such file or directory". */
    public static String message(Throwable failure) {
        return ERROR_NUMBER.matcher(String.valueOf(failure.getMessage())).replaceFirst("$1");
    }
}
