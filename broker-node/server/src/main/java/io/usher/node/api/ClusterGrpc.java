package io.usher.node.api;

import com.google.protobuf.util.Timestamps;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.SetLogTime;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.BrokerView;
import io.usher.node.api.backup.BackupStatuses;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.condition.ConditionList;
import io.usher.node.api.condition.ReportedConditions;
import io.usher.node.api.condition.StateConditions;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.gateway.SharedAddressStatus;
import io.usher.node.api.mapping.ReplicaStatusMapping;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.membership.BrokerFacts;
import io.usher.node.api.membership.ClusterSummary;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.api.membership.OtherBrokers;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.membership.UnfinishedUpgrade;
import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.wire.CallFailures;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;
import io.usher.proto.v1.GetBrokerStatusResponse;
import io.usher.proto.v1.GetClusterStatusRequest;
import io.usher.proto.v1.GetClusterStatusResponse;
import io.usher.proto.v1.GetStateDigestRequest;
import io.usher.proto.v1.GetStateDigestResponse;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.SetLogTimeRequest;
import io.usher.proto.v1.SetLogTimeResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the gRPC service for leadership and health of the brokers. Never waits for a quorum. */
public final class ClusterGrpc extends ClusterServiceGrpc.ClusterServiceImplBase {

    /** A broker that takes longer to report its status counts as unhealthy. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Calls calls;
    private final LocalReplica replica;
    private final OtherBrokers others;
    private final BrokerFacts facts;
    private final Executor diskReaders;
    private final ConditionList list = new ConditionList();
    private volatile Optional<BrokerSections> sections = Optional.empty();

    /** The status of one broker, as its replication reports it and as the API shows it. */
    private record Own(ReplicaStatus replica, BrokerStatus shown) {}

    /**
     * Answers for one broker.
     *
     * @param diskReaders threads that may wait for a disk
     */
    public ClusterGrpc(
            Calls calls, LocalReplica replica, OtherBrokers others, BrokerFacts facts, Executor diskReaders) {
        this.calls = calls;
        this.replica = replica;
        this.others = others;
        this.facts = facts;
        this.diskReaders = diskReaders;
    }

    /** Includes the sections that this broker does not follow in its status. */
    public ClusterGrpc reporting(BrokerSections own) {
        sections = Optional.of(own);
        return this;
    }

    @Override
    public void getClusterStatus(GetClusterStatusRequest request, StreamObserver<GetClusterStatusResponse> observer) {
        calls.answerAtAnyLevel(observer, call -> summarize(call).thenApply(Summary::response));
    }

    /** Returns the site's conditions, as {@code GetClusterStatus} would. */
    public CompletionStage<List<ListedCondition>> conditions() {
        return summarize(calls.openAtAnyLevel(TIMEOUT)).thenApply(Summary::conditions);
    }

    private CompletionStage<Summary> summarize(Call call) {
        List<CompletableFuture<BrokerStatus>> asked = askOthers();
        return own().thenCombine(known(call), (own, known) -> new Answer(own, call.header(known), known.value()))
                .thenCombine(all(asked), this::summarize);
    }

    @Override
    public void getBrokerStatus(GetBrokerStatusRequest request, StreamObserver<GetBrokerStatusResponse> observer) {
        calls.answerAtAnyLevel(
                observer,
                call -> own().thenCombine(
                                header(call),
                                (own, header) -> GetBrokerStatusResponse.newBuilder()
                                        .setHeader(header)
                                        .setStatus(own.shown())
                                        .build()));
    }

    @Override
    public void getStateDigest(GetStateDigestRequest request, StreamObserver<GetStateDigestResponse> observer) {
        calls.answer(observer, call -> {
            if (request.getMinRevision() < 0) {
                throw InvalidFieldsException.of(
                        "min_revision", "must not be negative, found " + request.getMinRevision());
            }
            return replica.digest(request.getMinRevision(), call.deadline())
                    .thenApply(digest -> GetStateDigestResponse.newBuilder()
                            .setHeader(calls.headers().of(digest.revision()))
                            .setDigest(digest.digest())
                            .build());
        });
    }

    @Override
    public void setLogTime(SetLogTimeRequest request, StreamObserver<SetLogTimeResponse> observer) {
        calls.answer(request, observer, call -> {
            new FieldChecks().checkRequestId(request.getRequestId()).result(() -> request);
            long asked = calls.clock().millis();
            return all(askOthers()).thenCompose(statuses -> {
                LogTime now = new LogTime(calls.clock().millis());
                ClusterWarnings.requireClocksBetween(statuses, asked, now.epochMillis());
                LogTime before = calls.logTime();
                return call.submit(new SetLogTime(now), request.getRequestId())
                        .thenApply(committed -> SetLogTimeResponse.newBuilder()
                                .setHeader(call.header(committed))
                                .setPreviousTime(Times.of(before))
                                .setNewTime(Times.of(now))
                                .build());
            });
        });
    }

    private Set<String> standbys() {
        return others.known().entrySet().stream()
                .filter(other -> !other.getValue().votes())
                .map(other -> other.getKey().value())
                .collect(Collectors.toSet());
    }

    private record Answer(Own own, ResponseHeader header, Known known) {}

    private record Summary(GetClusterStatusResponse response, List<ListedCondition> conditions) {}

    private Summary summarize(Answer answer, List<BrokerStatus> statuses) {
        List<BrokerStatus> all = new ArrayList<>(List.of(answer.own().shown()));
        for (BrokerStatus status : statuses) {
            boolean silent = !status.getError().isEmpty();
            all.add(
                    silent
                            ? ReplicaStatusMapping.withContact(
                                    status, answer.own().replica())
                            : status);
        }
        ClusterSummary picture = new ClusterSummary(all, standbys());
        ReportedConditions reported = new ReportedConditions(picture.brokers());
        List<Condition> ofGateways = reported.ofGateways();
        List<Condition> derived = ConditionList.unlessReported(derived(answer.known(), picture), ofGateways);
        List<ListedCondition> conditions = list.update(
                derived,
                Stream.concat(ofGateways.stream(), reported.ofBrokers().stream())
                        .toList(),
                calls.clock().instant());
        GetClusterStatusResponse.Builder response = GetClusterStatusResponse.newBuilder()
                .setHeader(answer.header())
                .setSiteId(facts.siteId())
                .addAllBrokers(picture.brokers())
                .setHasQuorum(picture.hasQuorum())
                .setFeatureLevel(answer.known().upgrade().level().value())
                .setAttainableFeatureLevel(SupportedLevels.attainable(all).orElse(0))
                .addAllWarnings(ConditionList.messages(ofGateways))
                .addAllWarnings(Condition.texts(derived));
        conditions.forEach(listed -> response.addConditions(ConditionMessages.toProto(listed)));
        answer.known().address().toProto().ifPresent(response::setSharedAddress);
        return new Summary(response.build(), conditions);
    }

    private static List<Condition> derived(Known known, ClusterSummary picture) {
        StateConditions state = known.conditions();
        List<BrokerStatus> brokers = picture.brokers();
        return Stream.of(
                        ClusterWarnings.of(brokers, state.disabled()),
                        state.found(),
                        known.upgrade().conditions(brokers),
                        BackupStatuses.conditions(brokers),
                        ConditionType.POWER.ofEach(state.power().with(brokers)),
                        new ReportedConditions(brokers).faultTolerance(picture))
                .flatMap(List::stream)
                .toList();
    }

    private CompletionStage<Own> own() {
        return CompletableFuture.supplyAsync(this::readOwn, diskReaders);
    }

    private Own readOwn() {
        try {
            ReplicaStatus status = replica.status();
            Duration uptime = Duration.between(facts.started(), Instant.now());
            BrokerStatus.Builder shown = ReplicaStatusMapping.toProto(status).toBuilder()
                    .setApiAddress(facts.apiAddress())
                    .setPeerAddress(facts.peerAddress())
                    .setVersion(facts.version())
                    .setBuildCommit(BuildVersion.commit())
                    .addAllPowerDrivers(calls.settings().powerDriverNames())
                    .setGroup(facts.raftGroup())
                    .setHighestFeatureLevel(FeatureLevel.highest().value())
                    .setClockTime(Timestamps.fromMillis(System.currentTimeMillis()))
                    .setLogTime(Times.of(calls.logTime()))
                    .setUptime(Times.of(uptime.isNegative() ? Duration.ZERO : uptime));
            Instant now = calls.clock().instant();
            replica.backups().ifPresent(backups -> shown.setBackups(BackupStatuses.toProto(backups, now)));
            sections.ifPresent(own -> own.addTo(shown));
            calls.gatewayConditions().all().forEach(relayed -> shown.addConditions(ConditionMessages.toProto(relayed)));
            return new Own(status, shown.build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CompletionStage<ResponseHeader> header(Call call) {
        return call.read(Freshness.STALE, view -> true).thenApply(call::header);
    }

    private CompletionStage<ReadResult<Known>> known(Call call) {
        return call.read(Freshness.STALE, view -> Known.of(view, calls.logTime()));
    }

    /** Reads the site's settings from the state of the asked broker. */
    private record Known(UnfinishedUpgrade upgrade, StateConditions conditions, SharedAddressStatus address) {
        static Known of(BrokerView view, LogTime now) {
            return new Known(UnfinishedUpgrade.of(view), StateConditions.of(view, now), SharedAddressStatus.of(view));
        }
    }

    private List<CompletableFuture<BrokerStatus>> askOthers() {
        List<CompletableFuture<BrokerStatus>> asked = new ArrayList<>();
        others.known()
                .forEach((broker, addresses) -> asked.add(others.ask(broker, Deadline.after(TIMEOUT))
                        .exceptionally(failure -> BrokerStatus.newBuilder()
                                .setBroker(broker.value())
                                .setApiAddress(addresses.api())
                                .setPeerAddress(addresses.raft())
                                .setError(CallFailures.plainText(failure))
                                .build())
                        .toCompletableFuture()));
        return asked;
    }

    private static CompletableFuture<List<BrokerStatus>> all(List<CompletableFuture<BrokerStatus>> asked) {
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
    }
}
