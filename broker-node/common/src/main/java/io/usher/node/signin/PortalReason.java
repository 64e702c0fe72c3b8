package io.usher.node.signin;

import java.util.Optional;
import java.util.regex.Pattern;

/** Carries a portal's error code in the detail of a logon report, from which the access record takes the cause. */
public final class PortalReason {
    private static final String PREFIX = "the portal reported ";
    private static final Pattern CODE = Pattern.compile("[a-z_]{1,40}");

    private PortalReason() {}

    public static boolean isValid(String code) {
        return CODE.matcher(code).matches();
    }

    public static String toDetail(String code) {
        return PREFIX + code;
    }

    public static String toDetail(String code, String explanation) {
        return toDetail(code) + ": " + explanation;
    }

    /** Returns the code, if the detail has one. */
    public static Optional<String> in(String detail) {
        return Optional.of(detail)
                .filter(text -> text.startsWith(PREFIX))
                .map(text -> text.substring(PREFIX.length()).split(":", 2)[0])
                .filter(PortalReason::isValid);
    }
}
