package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.usher.client.CallFailedException;
import io.usher.client.Failure;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.schema.Changes;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Change;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Asks a site whether it would take every follow-up of a plan, before any change is made. */
final class SettingsDryRun {

    private SettingsDryRun() {}

    /** The first change that the site refuses. */
    record Refused(PlannedChange change, CallFailedException failure) {}

    /** Tries every follow-up; empty when the site would take them all. */
    static Optional<Refused> of(List<PlannedChange> plan, BrokerClient broker) {
        Set<String> planned = plan.stream()
                .map(PlannedChange::change)
                .filter(change -> change.getChange() == Change.CHANGE_CREATE)
                .map(SettingsChange::getObject)
                .collect(Collectors.toSet());
        try (BrokerClient trial = broker.asDryRun()) {
            return plan.stream()
                    .filter(step -> step.followUp().isPresent())
                    .gather(Gatherers.mapConcurrent(
                            ChangeRun.AT_ONCE,
                            step -> failure(step.followUp().orElseThrow().trial(), trial, planned)
                                    .map(failure -> new Refused(step, failure))))
                    .flatMap(Optional::stream)
                    .findFirst();
        }
    }

    private static Optional<CallFailedException> failure(Message request, BrokerClient trial, Set<String> planned) {
        try {
            Changes.send(request, trial);
            return Optional.empty();
        } catch (CallFailedException e) {
            return misses(e.details().decisive(), planned) ? Optional.empty() : Optional.of(e);
        }
    }

    /** A dry run creates nothing, so an object that another step would create is not found. */
    private static boolean misses(Failure failure, Set<String> planned) {
        return failure.code() == Status.Code.NOT_FOUND
                && failure.metadata().entrySet().stream()
                        .anyMatch(named -> planned.contains(named.getKey() + "s/" + Wording.id(named.getValue())));
    }
}
