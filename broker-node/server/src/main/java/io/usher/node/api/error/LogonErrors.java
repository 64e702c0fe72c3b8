package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about what portals ask of hosts. */
final class LogonErrors {

    private LogonErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "BROWSER_REQUIRED",
                unmet("resource {resource} or its pool blocks transfers; open it in a browser, at the portal"),
                "AGENT_UNAVAILABLE",
                new Row(
                        Code.UNAVAILABLE,
                        "{asked} cannot answer at present: {detail}; try again",
                        Optional.of(Duration.ofMillis(250))),
                "NO_HOST_CHECKS_PASSWORDS",
                unmet("no host of this site checks passwords; that needs a host that is up, with a current agent that"
                        + " runs as root, has logon.check-passwords on, and finds its logon.pam-service"),
                "HOST_PREPARES_NO_LOGONS",
                unmet("host {host} cannot prepare logons: {detail}; correct that on the host, or use an RDP client"),
                "HOST_TLS_TOO_OLD",
                unmet("host {host} offers only TLS 1.0 or 1.1; enable TLS 1.2 on it"),
                "ACCOUNT_LOCKED",
                unmet("the account on host {host} is locked or has expired; ask an administrator to unlock it"),
                "CANNOT_SHADOW",
                unmet("session {session} cannot be shown: {detail}; fix the cause and try again"),
                "CANNOT_END_JOBS",
                unmet("no jobs were ended on host {host}: {detail}; see 'usher host top {host}'"),
                "SIGN_IN_REQUIRED",
                row(
                        Code.PERMISSION_DENIED,
                        "a logon needs a sign-in of the session's user: {detail}; open the session at a portal"),
                "PASSWORD_CHECK_TOO_SLOW",
                row(
                        Code.DEADLINE_EXCEEDED,
                        "a host has not checked the password in time, and the attempt may have counted; try again"
                                + " later, and check the directory service of the hosts"));
    }

    private static Row unmet(String message) {
        return row(Code.FAILED_PRECONDITION, message);
    }

    private static Row row(Code code, String message) {
        return new Row(code, message, Optional.empty());
    }
}
