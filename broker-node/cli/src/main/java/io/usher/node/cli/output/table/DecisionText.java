package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.LabelText;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.output.Table;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.RuleText;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.Decision;
import io.usher.proto.v1.Decision.Candidate;
import io.usher.proto.v1.Decision.Verdict;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.FilterRule.Criterion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A decision as people read it: what was asked, what was found about each host, and why the chosen one won. */
public final class DecisionText {
    private DecisionText() {}

    /** Prints a decision for people. */
    public static void print(Decision decision, Printer printer) {
        printer.print(summary(decision, printer.table()));
        if (decision.getCandidatesCount() > 0) {
            printer.line("");
            printer.print(candidates(decision, printer));
        }
        long notShown = lookedAt(decision) - decision.getCandidatesCount();
        if (notShown > 0) {
            printer.line("(and " + notShown + " more, counted above)");
        }
    }

    private static Table summary(Decision decision, Table table) {
        table.addTexts("DECISION", Wording.id(decision.getName()));
        table.addTexts("TIME", Wording.time(decision.getDecisionTime()));
        table.addTexts("USER", decision.getUser());
        table.addTexts("RESOURCE", Wording.id(decision.getResource()));
        table.addTexts("CHOSEN", Wording.id(decision.getChosenHost()));
        table.addTexts("BECAUSE", because(decision));
        if (decision.getFiltersCount() > 0) {
            table.addTexts("RULES", RuleText.ofFindings(decision.getFiltersList()));
        }
        table.addTexts("METHOD", Wording.word(decision.getMethod()));
        table.addTexts("LOOKED-AT", counts(decision));
        decision.getLimitsList().forEach(finding -> table.addTexts("LIMIT", Wording.limit(finding)));
        if (decision.getLabelsCount() > 0) {
            table.addTexts("LABELS", LabelText.of(decision.getLabelsList()));
        }
        if (decision.getPoolsCount() > 0) {
            table.addTexts("POOLS", pools(decision));
        }
        if (decision.getRefusalReason() != ErrorReason.ERROR_REASON_UNSPECIFIED) {
            table.addTexts("REFUSED", reason(decision));
            table.addTexts("CLIENT", client(decision));
            table.addTexts("GROUPS", groups(decision));
        }
        if (decision.hasLaunchFailure()) {
            table.addTexts("FAILED-LAUNCH", SessionTable.failure(decision.getLaunchFailure()));
        }
        return table;
    }

    /** What came of it in one sentence. */
    public static String sentence(Decision decision) {
        String asked = new Cell(decision.getUser(), Cell.Tone.NORMAL).text() + " asked for "
                + Wording.id(decision.getResource());
        if (!decision.getChosenHost().isEmpty()) {
            return asked + " and was sent to " + Wording.id(decision.getChosenHost()) + ": " + because(decision) + ".";
        }
        return asked + " and got no session: " + because(decision) + ".";
    }

    private static String reason(Decision decision) {
        return decision.getRefusalReason().name().substring("ERROR_REASON_".length());
    }

    private static String client(Decision decision) {
        return Stream.of(
                        decision.getClientName(),
                        decision.getClientAddress(),
                        decision.getClientOs(),
                        decision.getGateway().isEmpty() ? "" : "via " + decision.getGateway())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String groups(Decision decision) {
        if (unknown(decision).contains(Criterion.Kind.KIND_GROUP)) {
            return "unknown: the user has no recent portal sign-in, or the token or host reported no groups";
        }
        String named = String.join(", ", decision.getGroupsList());
        return decision.getFurtherGroupCount() == 0
                ? named
                : named + " and " + decision.getFurtherGroupCount() + " more";
    }

    private static List<Criterion.Kind> unknown(Decision decision) {
        return decision.getFiltersList().stream()
                .flatMap(finding -> finding.getUnknownList().stream())
                .toList();
    }

    /** Refusals for which no host was considered. */
    private static String refused(Decision decision) {
        return switch (decision.getRefusalReason()) {
            case ERROR_REASON_RESOURCE_IN_MAINTENANCE ->
                "the resource, or a folder that contains it, is in maintenance";
            case ERROR_REASON_BROWSER_REQUIRED ->
                "the resource, or another one of its pool, blocks transfers, so it opens only in a browser tab";
            case ERROR_REASON_RESOURCE_NOT_FOUND -> "the resource does not exist or is disabled";
            case ERROR_REASON_HOST_DISABLED -> "the host of the user's session refuses all logons";
            case ERROR_REASON_SESSION_ENDING -> "the user's session there is being logged off";
            case ERROR_REASON_CLIENT_NAME_MISSING -> "hosts belong to devices, and the client did not send its name";
            case ERROR_REASON_QUEUE_FULL -> "no host could take the session, and the queue is full";
            case ERROR_REASON_SESSION_NOT_FOUND -> "the session to return to has ended, or no longer runs the resource";
            default -> reason(decision);
        };
    }

    private static String because(Decision decision) {
        return switch (decision.getRule()) {
            case RULE_RECONNECTED -> "the user has a disconnected session there";
            case RULE_EXISTING_SESSION -> "the user already has a session there";
            case RULE_PLACED -> placedBecause(decision.getMethod());
            case RULE_SHARED_SESSION -> "it shares the user's existing application session there";
            case RULE_DEDICATED -> "the host is dedicated to the user or device";
            case RULE_BOUND_HOST_UNAVAILABLE -> "the dedicated host of the user or device cannot take the session";
            case RULE_QUEUED -> "no host could take the session, so the user is queued";
            case RULE_NO_SEAT -> "no host could take the session";
            case RULE_OVER_LIMIT -> "a user or session limit was reached";
            case RULE_ACCESS_DENIED ->
                unknown(decision).isEmpty()
                        ? "a filtering rule denies access"
                        : "a filtering rule denies access; what is unknown counts against the user";
            case RULE_REFUSED -> refused(decision);
            case RULE_UNSPECIFIED, UNRECOGNIZED -> "of a rule that is unknown to this version";
        };
    }

    private static String placedBecause(BalancingMethod method) {
        return switch (method) {
            case BALANCING_METHOD_RESOURCE_BASED -> "it had the lowest load";
            case BALANCING_METHOD_ROUND_ROBIN -> "it was next in turn";
            case BALANCING_METHOD_LEAST_SESSIONS, BALANCING_METHOD_WEIGHTED ->
                "it had the fewest sessions for its weight";
            case BALANCING_METHOD_BREADTH_FIRST -> "it had the fewest sessions";
            case BALANCING_METHOD_DEPTH_FIRST -> "it was the fullest host with a free seat";
            case BALANCING_METHOD_UNSPECIFIED, UNRECOGNIZED -> "load balancing selected it";
        };
    }

    private static long lookedAt(Decision decision) {
        return decision.getCountsList().stream()
                .mapToLong(Decision.VerdictCount::getHosts)
                .sum();
    }

    private static String counts(Decision decision) {
        if (decision.getCountsCount() == 0) {
            return "";
        }
        String hosts = lookedAt(decision) == 1 ? "1 host: " : lookedAt(decision) + " hosts: ";
        return hosts + counts(decision.getCountsList());
    }

    /** The pools in order of preference: {@code desks: 2 full, then spare: 1 eligible}. */
    private static String pools(Decision decision) {
        return decision.getPoolsList().stream()
                .map(finding -> Wording.id(finding.getPool()) + ": "
                        + (finding.getCountsCount() == 0 ? "no host" : counts(finding.getCountsList())))
                .collect(Collectors.joining(", then "));
    }

    private static String counts(List<Decision.VerdictCount> counts) {
        return counts.stream()
                .map(count -> count.getHosts() + " " + Wording.word(count.getVerdict()))
                .collect(Collectors.joining(", "));
    }

    private static Table candidates(Decision decision, Printer printer) {
        boolean custom = decision.getCandidatesList().stream().anyMatch(candidate -> candidate.getCustomTerm() != 0);
        Table table = custom
                ? printer.table("HOST", "VERDICT", "SCORE", "SESSIONS", "MEMORY", "CPU", "CUSTOM", "WEIGHT", "WHY")
                : printer.table("HOST", "VERDICT", "SCORE", "SESSIONS", "MEMORY", "CPU", "WEIGHT", "WHY");
        boolean ratios = decision.getMethod() == BalancingMethod.BALANCING_METHOD_RESOURCE_BASED;
        long best = decision.getCandidatesList().stream()
                .filter(candidate -> candidate.getHost().equals(decision.getChosenHost()))
                .mapToLong(Candidate::getScore)
                .findFirst()
                .orElse(0);
        for (Candidate candidate : decision.getCandidatesList()) {
            boolean scored = candidate.getVerdict() == Verdict.VERDICT_ELIGIBLE
                    || candidate.getVerdict() == Verdict.VERDICT_SURPLUS
                    || candidate.getVerdict() == Verdict.VERDICT_OUTDATED
                    || candidate.getVerdict() == Verdict.VERDICT_OVERLOADED
                    || candidate.getVerdict() == Verdict.VERDICT_OUTDATED_OVERLOADED
                    || candidate.getVerdict() == Verdict.VERDICT_DEMOTED;
            List<String> cells = new ArrayList<>(List.of(
                    Wording.id(candidate.getHost()),
                    Wording.word(candidate.getVerdict()),
                    scored ? Long.toString(candidate.getScore()) : "",
                    scored ? sessions(decision.getMethod(), candidate) : "",
                    scored && ratios ? Wording.perCent(candidate.getMemoryTerm()) : "",
                    scored && ratios ? Wording.perCent(candidate.getCpuTerm()) : ""));
            if (custom) {
                cells.add(scored && ratios ? Wording.perCent(candidate.getCustomTerm()) : "");
            }
            cells.add(scored ? weight(decision.getMethod(), candidate) : "");
            cells.add(why(decision, candidate, best));
            table.addTexts(cells.toArray(String[]::new));
        }
        return table;
    }

    private static String sessions(BalancingMethod method, Candidate candidate) {
        return switch (method) {
            case BALANCING_METHOD_RESOURCE_BASED -> Wording.perCent(candidate.getSessionsTerm());
            case BALANCING_METHOD_LEAST_SESSIONS,
                    BALANCING_METHOD_BREADTH_FIRST,
                    BALANCING_METHOD_DEPTH_FIRST,
                    BALANCING_METHOD_WEIGHTED -> Long.toString(candidate.getSessionsTerm() / 1_000_000);
            case BALANCING_METHOD_ROUND_ROBIN, BALANCING_METHOD_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    private static String weight(BalancingMethod method, Candidate candidate) {
        return switch (method) {
            case BALANCING_METHOD_RESOURCE_BASED, BALANCING_METHOD_LEAST_SESSIONS, BALANCING_METHOD_WEIGHTED ->
                Integer.toString(candidate.getWeight());
            case BALANCING_METHOD_BREADTH_FIRST,
                    BALANCING_METHOD_DEPTH_FIRST,
                    BALANCING_METHOD_ROUND_ROBIN,
                    BALANCING_METHOD_UNSPECIFIED,
                    UNRECOGNIZED -> "";
        };
    }

    private static String why(Decision decision, Candidate candidate, long best) {
        return switch (candidate.getVerdict()) {
            case VERDICT_ELIGIBLE -> eligible(decision, candidate, best);
            case VERDICT_DEMOTED ->
                candidate.getHost().equals(decision.getChosenHost())
                        ? "chosen as a last resort: no healthy host has a seat"
                        : "last resort: it is unhealthy or recovering";
            case VERDICT_UNHEALTHY -> "logons fail on it";
            case VERDICT_FAILED_FOR_USER -> "has had failures; skipped after this user's failed logon";
            case VERDICT_LOST -> "not responding";
            case VERDICT_DISABLED -> "refuses all logons";
            case VERDICT_DRAINING -> "accepts reconnects only";
            case VERDICT_FULL -> "all seats are taken";
            case VERDICT_LOGONS_PENDING -> "too many pending logons";
            case VERDICT_AWAITED -> "other users are queued for its pool";
            case VERDICT_USER_LIMIT -> "the user has reached the pool's session limit";
            case VERDICT_BOUND -> "belongs to another user or device";
            case VERDICT_OCCUPIED -> "has a session of another user";
            case VERDICT_SURPLUS -> "comes after the hosts that keep running, so that it can be stopped";
            case VERDICT_OUTDATED -> "comes after the hosts of the template's current version";
            case VERDICT_OUTDATED_OVERLOADED -> "comes after other hosts: it is both outdated and overloaded";
            case VERDICT_OVERLOADED -> "comes after other hosts: its CPU or memory is nearly exhausted";
            case VERDICT_OFF -> "its machine is off";
            case VERDICT_STARTING -> "its machine is starting";
            case VERDICT_STOPPING -> "its machine is being stopped";
            case VERDICT_RESETTING -> "its machine is being reset";
            case VERDICT_POWER_FAILED -> "its machine failed to start, stop or reset";
            case VERDICT_NOT_RESET -> "not reset since its last use";
            case VERDICT_HAS_SESSION -> "runs one session per user, and the user has one there";
            case VERDICT_REMOVED -> "was removed from the site";
            case VERDICT_UNSUITABLE -> "lacks a label that the resource requires";
            case VERDICT_UNSPECIFIED, UNRECOGNIZED -> "unknown to this version";
        };
    }

    private static String eligible(Decision decision, Candidate candidate, long best) {
        boolean roundRobin = decision.getMethod() == BalancingMethod.BALANCING_METHOD_ROUND_ROBIN;
        if (candidate.getHost().equals(decision.getChosenHost())) {
            if (decision.getRule() == Assignment.Rule.RULE_DEDICATED) {
                return "chosen: belongs to the user or device";
            }
            return roundRobin ? "chosen: next in turn" : "chosen: lowest score";
        }
        if (roundRobin) {
            return "later in turn";
        }
        long above = candidate.getScore() - best;
        return above == 0 ? "equal, later by name" : "higher by " + above;
    }
}
