package io.usher.node.api.application;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.CheckApplicationResponse;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Finds the hosts on which an application would not start, or not open as it should.
 *
 * @param program what hosts look for; empty for nothing
 * @param application id of a .desktop file that they need as well; empty for none
 */
record ApplicationCheck(String program, String application) {
    private static final String SETUP = "usher host setup";

    CompletionStage<CheckApplicationResponse.Builder> run(HostSurvey survey, List<Host> hosts, Deadline deadline) {
        ApplicationQuestion question = ApplicationQuestion.newBuilder()
                .setCheck(ApplicationQuestion.Check.newBuilder()
                        .setProgram(program)
                        .setApplication(application))
                .build();
        return survey.askAll(hosts, question, deadline).thenApply(result -> findings(result, survey));
    }

    private CheckApplicationResponse.Builder findings(HostSurvey.Result result, HostSurvey survey) {
        List<HostId> missing = result.answers().entrySet().stream()
                .filter(answer -> !answer.getValue().getInstalled())
                .map(Map.Entry::getKey)
                .toList();
        CheckApplicationResponse.Builder response = CheckApplicationResponse.newBuilder()
                .setProgram(program)
                .setAnsweredHostCount(result.answers().size())
                .setMissingHosts(HostSamples.of(missing))
                .setUnansweredHosts(HostSamples.of(result.unanswered()))
                .setUnsupportedHosts(HostSamples.of(result.unsupported()))
                .setHostsWithoutHelper(HostSamples.of(result.helperProblems().keySet()));
        String subject = application.isEmpty() ? program : application;
        if (!subject.isEmpty() && !missing.isEmpty()) {
            response.addWarnings("\"" + subject + "\" is not installed on " + HostSamples.describe(missing)
                    + ". Users who are sent there cannot start it.");
        }
        if (!result.helperProblems().isEmpty()) {
            response.addWarnings(withoutHelper(result.helperProblems()));
        }
        List<HostId> silent = result.unanswered().stream()
                .filter(host -> !survey.standIns().containsKey(host))
                .toList();
        if (!silent.isEmpty()) {
            response.addWarnings("Could not check " + HostSamples.describe(silent) + ": no answer.");
        } else if (result.answers().isEmpty() && !result.unanswered().isEmpty()) {
            response.addWarnings("Could not check whether the template has \"" + program
                    + "\": it is in no menu, and no clone is running.");
        }
        return response;
    }

    private static String withoutHelper(Map<HostId, String> problems) {
        Map.Entry<HostId, String> first = Collections.min(
                problems.entrySet(),
                Comparator.comparing(problem -> problem.getKey().value()));
        String cause = first.getValue().replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return "No session helper on " + HostSamples.describe(problems.keySet())
                + ". Without it, an application has no window manager, and a user who already has a session gets that"
                + " session instead." + (cause.contains(SETUP) ? "" : " On xrdp hosts, run '" + SETUP + "'.")
                + " Cause on " + first.getKey() + ": " + cause;
    }
}
