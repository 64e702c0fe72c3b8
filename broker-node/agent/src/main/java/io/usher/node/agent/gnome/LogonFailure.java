package io.usher.node.agent.gnome;

import io.usher.node.rdp.server.LogonAnswer.Refusal;
import io.usher.proto.v1.LogonCause;
import io.usher.proto.v1.LogonOutcome;

/** Why a client gets no desktop: for the log, for the client and for the brokers. */
final class LogonFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final Refusal refusal;
    private final LogonOutcome outcome;
    private final LogonCause logonCause;

    LogonFailure(String why, Refusal refusal, LogonOutcome outcome, LogonCause logonCause) {
        super(why);
        this.refusal = refusal;
        this.outcome = outcome;
        this.logonCause = logonCause;
    }

    static LogonFailure denied(String why, Refusal refusal) {
        return new LogonFailure(why, refusal, LogonOutcome.LOGON_OUTCOME_DENIED, LogonCause.LOGON_CAUSE_UNSPECIFIED);
    }

    /** @param isNew whether the desktop was; what goes wrong with an older one may be its user's doing */
    static LogonFailure noDesktop(String why, boolean isNew) {
        LogonOutcome outcome = isNew ? LogonOutcome.LOGON_OUTCOME_NO_DESKTOP : LogonOutcome.LOGON_OUTCOME_NO_RESPONSE;
        return new LogonFailure(why, Refusal.NO_DESKTOP, outcome, LogonCause.LOGON_CAUSE_UNSPECIFIED);
    }

    Refusal refusal() {
        return refusal;
    }

    LogonOutcome outcome() {
        return outcome;
    }

    LogonCause logonCause() {
        return logonCause;
    }
}
