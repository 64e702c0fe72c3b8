package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.usher.client.CallFailedException;
import io.usher.client.Failure;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Result;
import io.usher.proto.v1.SettingsServiceGrpc;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Carries out a plan: all of it or nothing where the site can, and otherwise one change after the other, each of which
 * the site has agreed to before.
 */
public final class ChangeRun {

    private static final Pattern PLACE = Pattern.compile("changes\\[(\\d+)](?:\\.(.*))?");

    private final List<PlannedChange> plan;
    private final BrokerClient broker;

    private ChangeRun(List<PlannedChange> plan, BrokerClient broker) {
        this.plan = plan;
        this.broker = broker;
    }

    /**
     * A change that the site refuses.
     *
     * @param place where a file wants it; empty for no file
     */
    public record Refused(PlannedChange change, String place, String why) {

        /** A fault of the object, or of one of its fields as in pool.ticket_lifetime. */
        private static Refused of(PlannedChange change, String field, String why) {
            String name = field.substring(field.lastIndexOf('.') + 1);
            return new Refused(change, change.lines().getOrDefault(name, change.place()), why);
        }

        @Override
        public String toString() {
            return (place.isEmpty() ? "" : place + ": ") + change.change().getObject() + ": " + why;
        }
    }

    /**
     * What became of a plan.
     *
     * @param changes all of them, with their results
     * @param refused those that the site refuses, as far as they are known
     * @param failure why the plan was not carried out
     * @param isTogether whether the site makes all changes or none
     */
    public record Outcome(
            List<SettingsChange> changes,
            List<Refused> refused,
            Optional<CallFailedException> failure,
            boolean isTogether) {
        public Outcome {
            changes = List.copyOf(changes);
            refused = List.copyOf(refused);
        }

        /** What to say where the site changes one object after the other; empty where it makes all changes or none. */
        public Optional<String> remark() {
            return isTogether || failure.isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "The site makes these changes one after the other; from feature level 3 on it makes all"
                                    + " or none: see 'usher site upgrade'");
        }

        /** Throws if the plan was not carried out, with every change that stands in the way. */
        public void requireDone(String cannot) {
            if (failure.isEmpty()) {
                return;
            }
            if (refused.isEmpty()) {
                throw failure.get();
            }
            String lines = refused.stream()
                    .map(change -> System.lineSeparator() + "  " + change)
                    .collect(Collectors.joining());
            boolean isUntouched = changes.stream().noneMatch(change -> change.getResult() == Result.RESULT_DONE);
            throw new CommandFailedException(
                    ExitCode.of(failure.get().details()),
                    cannot,
                    isUntouched ? "nothing was changed" : "the table shows what was changed",
                    "the site refuses this:" + lines);
        }
    }

    /**
     * Carries it out; a client that only tries changes gets the same verdict.
     *
     * @param requestId the id under which it can be repeated; empty for a new one
     */
    public static Outcome of(List<PlannedChange> plan, BrokerClient broker, Optional<String> requestId) {
        ChangeRun run = new ChangeRun(plan, broker);
        List<PlannedChange> changing =
                plan.stream().filter(step -> step.request().isPresent()).toList();
        if (changing.isEmpty()) {
            return new Outcome(run.done(), List.of(), Optional.empty(), true);
        }
        try {
            broker.call(
                    SettingsServiceGrpc.getChangeSettingsMethod(),
                    ChangeSettingsRequest.newBuilder()
                            .addAllChanges(changing.stream()
                                    .map(step -> step.request().orElseThrow())
                                    .toList())
                            .build());
            return new Outcome(run.done(), List.of(), Optional.empty(), true);
        } catch (CallFailedException e) {
            if (isUnsupported(e.details().decisive())) {
                return run.oneByOne(requestId.orElseGet(() -> UUID.randomUUID().toString()));
            }
            boolean isUnknown = e.details().openRequest().isPresent();
            List<Refused> refused = refusals(changing, e.details().decisive());
            return new Outcome(
                    run.told(refused, isUnknown ? Result.RESULT_UNSPECIFIED : Result.RESULT_NOT_TRIED),
                    refused,
                    Optional.of(e),
                    true);
        }
    }

    private static boolean isUnsupported(Failure failure) {
        return failure.code() == Status.Code.UNIMPLEMENTED
                || failure.reason().equals(Optional.of("FEATURE_LEVEL_TOO_LOW"));
    }

    /** The site names each change by its place in the request. */
    private static List<Refused> refusals(List<PlannedChange> asked, Failure failure) {
        List<Refused> refused = new ArrayList<>();
        for (Failure.FieldFault fault : failure.fields()) {
            Matcher place = PLACE.matcher(fault.field());
            if (place.matches()) {
                String field = place.group(2) == null ? "" : place.group(2);
                refused.add(Refused.of(asked.get(Integer.parseInt(place.group(1))), field, fault.description()));
            }
        }
        String first = failure.metadata().get("change");
        if (refused.isEmpty() && first != null) {
            refused.add(Refused.of(asked.get(Integer.parseInt(first)), "", failure.message()));
        }
        return refused;
    }

    /** The changes when all were made, or would be. */
    private List<SettingsChange> done() {
        return told(List.of(), broker.settings().rehearses() ? Result.RESULT_UNSPECIFIED : Result.RESULT_DONE);
    }

    private List<SettingsChange> told(List<Refused> refused, Result others) {
        List<PlannedChange> ended = refused.stream().map(Refused::change).toList();
        return plan.stream()
                .map(step -> step.request().isEmpty()
                        ? step.change()
                        : step.change().toBuilder()
                                .setResult(ended.contains(step) ? Result.RESULT_FAILED : others)
                                .build())
                .toList();
    }

    private Outcome oneByOne(String requestId) {
        Optional<SettingsTrial.Refused> trial = SettingsTrial.of(plan, broker);
        if (trial.isPresent()) {
            List<Refused> refused =
                    List.of(refused(trial.get().change(), trial.get().failure()));
            return new Outcome(
                    told(refused, Result.RESULT_NOT_TRIED),
                    refused,
                    Optional.of(trial.get().failure()),
                    false);
        }
        if (broker.settings().rehearses()) {
            return new Outcome(done(), List.of(), Optional.empty(), false);
        }
        List<SettingsChange> told = new ArrayList<>();
        List<Refused> ended = new ArrayList<>();
        Optional<CallFailedException> failure = Optional.empty();
        for (PlannedChange step : plan) {
            SettingsChange.Builder change = step.change().toBuilder();
            if (step.request().isPresent() && failure.isPresent()) {
                change.setResult(Result.RESULT_NOT_TRIED);
            } else if (step.request().isPresent()) {
                failure = make(step, requestId);
                failure.ifPresent(refusal -> ended.add(refused(step, refusal)));
                change.setResult(failure.isPresent() ? Result.RESULT_FAILED : Result.RESULT_DONE);
            }
            told.add(change.build());
        }
        return new Outcome(told, ended, failure, false);
    }

    private static Refused refused(PlannedChange step, CallFailedException failure) {
        return Refused.of(step, "", FailureText.why(failure.details()));
    }

    private Optional<CallFailedException> make(PlannedChange step, String run) {
        ChangeSettingsRequest.Change change = step.request().orElseThrow();
        // One id for each object, and the same ones when the run is repeated under its request id.
        String name = run + " " + step.change().getObject();
        String id =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        Message request = Changes.request(change);
        try {
            broker.call(
                    Changes.method(change),
                    request.toBuilder()
                            .setField(request.getDescriptorForType().findFieldByName("request_id"), id)
                            .build());
            return Optional.empty();
        } catch (CallFailedException e) {
            return Optional.of(e);
        }
    }
}
