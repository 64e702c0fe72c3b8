package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.usher.client.CallFailedException;
import io.usher.client.Failure;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FailureText;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.ChangeVerb;
import io.usher.node.cli.output.Printer;
import io.usher.node.cli.schema.Changes;
import io.usher.node.config.option.RawValue;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Result;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Executes a plan atomically. Follow-ups get a dry run before that, and are sent after it, several at a time. */
public final class ChangeRun {

    /** Most changes that a site makes together. */
    static final int MAX_CHANGES = 2_000;

    /** Largest size of those changes: 1 MiB, less the request around them. */
    static final int MAX_BYTES = (1 << 20) - 5 * MAX_CHANGES;

    /** How many follow-ups are under way at a time. None depends on another. */
    static final int AT_ONCE = 16;

    private static final Pattern PLACE = Pattern.compile("changes\\[(\\d+)](?:\\.(.*))?");

    private final List<PlannedChange> plan;
    private final BrokerClient broker;
    private final Consumer<ChangeSettingsRequest> send;

    private ChangeRun(List<PlannedChange> plan, BrokerClient broker, Consumer<ChangeSettingsRequest> send) {
        this.send = send;
        this.plan = plan;
        this.broker = broker;
    }

    /**
     * A change that the site refuses.
     *
     * @param place its location in a settings file; empty if it comes from none
     */
    public record Refused(PlannedChange change, String place, String why) {

        /** A fault of the object, or of one of its fields as in pool.ticket_lifetime. */
        private static Refused of(PlannedChange change, String field, String why) {
            if (change.change().getObject().equals(ConfigFile.SECTION) && !field.isEmpty()) {
                return new Refused(change, change.lines().getOrDefault(field, ""), field + ": " + why);
            }
            String name = field.substring(field.lastIndexOf('.') + 1);
            return new Refused(change, change.lines().getOrDefault(name, change.place()), why);
        }

        @Override
        public String toString() {
            return RawValue.visible(
                    (place.isEmpty() ? "" : place + ": ") + change.change().getObject() + ": " + why);
        }
    }

    /**
     * What became of a plan.
     *
     * @param changes all of them, with their results
     * @param refused those that the site refuses, as far as they are known
     * @param failure why the plan was not carried out
     */
    public record Outcome(List<SettingsChange> changes, List<Refused> refused, Optional<CallFailedException> failure) {
        public Outcome {
            changes = List.copyOf(changes);
            refused = List.copyOf(refused);
        }

        /** Tells a person how many objects were created, updated or deleted, if any. */
        public void summarize(Printer printer, ChangeVerb verb) {
            long count = changes.stream()
                    .filter(change -> switch (change.getChange()) {
                        case CHANGE_CREATE, CHANGE_UPDATE, CHANGE_DELETE -> true;
                        default -> false;
                    })
                    .count();
            if (count > 0) {
                printer.summary(verb, "the settings; " + Plural.of(count, "object") + " affected");
            }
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
     * Carries it out; a dry run gets the same verdict.
     *
     * @param requestId the id under which it can be repeated; empty for a new one
     * @param send makes the call that applies the changes together
     */
    public static Outcome of(
            List<PlannedChange> plan,
            BrokerClient broker,
            Optional<String> requestId,
            Consumer<ChangeSettingsRequest> send) {
        ChangeRun run = new ChangeRun(plan, broker, send);
        String id = requestId.orElseGet(() -> UUID.randomUUID().toString());
        Optional<Outcome> refusal = run.tryFollowUps();
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Outcome first = run.together();
        return first.failure().isPresent() || broker.settings().isDryRun() ? first : run.followUp(id);
    }

    /** The bytes that the changes of a plan take in one request. */
    static long size(List<PlannedChange> plan) {
        return plan.stream()
                .flatMap(step -> step.request().stream())
                .mapToLong(Message::getSerializedSize)
                .sum();
    }

    private Outcome together() {
        List<PlannedChange> changing =
                plan.stream().filter(step -> step.request().isPresent()).toList();
        if (changing.isEmpty()) {
            return new Outcome(done(), List.of(), Optional.empty());
        }
        try {
            send.accept(ChangeSettingsRequest.newBuilder()
                    .addAllChanges(changing.stream()
                            .map(step -> step.request().orElseThrow())
                            .toList())
                    .build());
            return new Outcome(done(), List.of(), Optional.empty());
        } catch (CallFailedException e) {
            boolean isUnknown = e.details().openRequest().isPresent();
            List<Refused> refused = refusals(changing, e.details().decisive());
            return new Outcome(
                    results(refused, isUnknown ? Result.RESULT_UNSPECIFIED : Result.RESULT_NOT_TRIED),
                    refused,
                    Optional.of(e));
        }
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
        return results(List.of(), broker.settings().isDryRun() ? Result.RESULT_UNSPECIFIED : Result.RESULT_DONE);
    }

    private List<SettingsChange> results(List<Refused> refused, Result others) {
        List<PlannedChange> ended = refused.stream().map(Refused::change).toList();
        return plan.stream()
                .map(step -> !step.isSent()
                        ? step.change()
                        : step.change().toBuilder()
                                .setResult(ended.contains(step) ? Result.RESULT_FAILED : others)
                                .build())
                .toList();
    }

    /** The outcome if the site would refuse one of the follow-ups. */
    private Optional<Outcome> tryFollowUps() {
        return SettingsDryRun.of(plan, broker).map(trial -> {
            List<Refused> refused = List.of(refused(trial.change(), trial.failure()));
            return new Outcome(results(refused, Result.RESULT_NOT_TRIED), refused, Optional.of(trial.failure()));
        });
    }

    private Outcome followUp(String requestId) {
        Map<PlannedChange, CallFailedException> failures = Collections.synchronizedMap(new LinkedHashMap<>());
        List<SettingsChange> results = plan.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, step -> followUp(step, requestId, failures)))
                .toList();
        return new Outcome(
                results,
                failures.entrySet().stream()
                        .map(failed -> refused(failed.getKey(), failed.getValue()))
                        .toList(),
                failures.values().stream().findFirst());
    }

    /** Returns the change with its result. Nothing is sent once another follow-up has failed. */
    private SettingsChange followUp(
            PlannedChange step, String requestId, Map<PlannedChange, CallFailedException> failures) {
        SettingsChange.Builder change = step.change().toBuilder();
        if (step.followUp().isEmpty()) {
            return step.isSent() ? change.setResult(Result.RESULT_DONE).build() : step.change();
        }
        if (!failures.isEmpty()) {
            return change.setResult(Result.RESULT_NOT_TRIED).build();
        }
        Optional<CallFailedException> failure =
                make(step.followUp().get().request(), requestId + " follow-up " + change.getObject());
        failure.ifPresent(refusal -> failures.put(step, refusal));
        return change.setResult(failure.isPresent() ? Result.RESULT_FAILED : Result.RESULT_DONE)
                .build();
    }

    private static Refused refused(PlannedChange step, CallFailedException failure) {
        return failure.details().decisive().fields().stream()
                .findFirst()
                .map(fault -> Refused.of(step, fault.field(), fault.description()))
                .orElseGet(() -> Refused.of(step, "", FailureText.why(failure.details())));
    }

    /** @param name gives each object its own id, and the same one when the run is repeated under its request id */
    private Optional<CallFailedException> make(Message request, String name) {
        String id =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        try {
            Changes.send(
                    request.toBuilder()
                            .setField(request.getDescriptorForType().findFieldByName("request_id"), id)
                            .build(),
                    broker);
            return Optional.empty();
        } catch (CallFailedException e) {
            return Optional.of(e);
        }
    }
}
