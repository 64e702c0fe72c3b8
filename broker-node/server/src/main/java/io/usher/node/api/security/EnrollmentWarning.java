package io.usher.node.api.security;

import io.usher.core.model.LogTime;
import io.usher.core.state.BrokerView;
import io.usher.node.api.report.UserGrpc;
import io.usher.node.condition.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Says that the upgrade ends enrollment with the password alone, and whom that affects.
 *
 * @param end empty before the upgrade
 * @param users the known users who have neither had a factor nor been sent a link, in order
 */
record EnrollmentWarning(Optional<LogTime> end, LogTime now, List<String> users) {
    private static final int MAX_NAMED = 10;

    static EnrollmentWarning of(BrokerView view) {
        return new EnrollmentWarning(
                view.securitySettings().secondFactor().enrollUntil(),
                view.now(),
                UserGrpc.mentioned(view, view.now())
                        .filter(user -> view.security().secondFactors().of(user).isEmpty())
                        .map(view.names()::user)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** While enrollment is open, the warning also stands for the users who have never signed in. */
    boolean isSettled() {
        return users.isEmpty() && end.filter(time -> !time.isAfter(now)).isPresent();
    }

    Problem text() {
        String start = end.map(time ->
                        "from " + Instant.ofEpochMilli(time.epochMillis()).truncatedTo(ChronoUnit.SECONDS))
                .orElse("from 14 days after the upgrade");
        return new Problem(
                start + ", a password alone no longer enrolls a second factor" + affected(),
                "send such users the link from 'usher second-factor reset NAME', or run"
                        + " 'usher site config set security.enroll-until=DATE'");
    }

    private String affected() {
        if (users.isEmpty()) {
            return ", which affects users who have never signed in";
        }
        String named = String.join(", ", users.subList(0, Math.min(users.size(), MAX_NAMED)));
        return users.size() > MAX_NAMED
                ? ", and " + named + " and others in 'usher user list --without-second-factor' have none"
                : ", and " + named + (users.size() == 1 ? " has" : " have") + " none";
    }
}
