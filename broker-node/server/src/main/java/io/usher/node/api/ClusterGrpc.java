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
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.gateway.GatewayWarnings;
import io.usher.node.api.gateway.SharedAddressStatus;
import io.usher.node.api.health.HealthWarnings;
import io.usher.node.api.mapping.ReplicaStatusMapping;
import io.usher.node.api.mapping.Times;
import io.usher.node.api.membership.BrokerFacts;
import io.usher.node.api.membership.ClusterSummary;
import io.usher.node.api.membership.LocalReplica;
import io.usher.node.api.membership.OtherBrokers;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.power.PowerWarnings;
import io.usher.node.api.security.CredentialWarnings;
import io.usher.node.api.security.SecurityWarnings;
import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicaStatus;
import io.usher.node.telemetry.BuildVersion;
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
        calls.answer(observer, call -> {
            List<CompletableFuture<BrokerStatus>> asked = askOthers();
            return own().thenCombine(
                            known(call), (own, known) -> new Answer(own, call.header(known), known.value(), standbys()))
                    .thenCombine(all(asked), (answer, statuses) -> answer.with(statuses, facts.siteId()));
        });
    }

    @Override
    public void getBrokerStatus(GetBrokerStatusRequest request, StreamObserver<GetBrokerStatusResponse> observer) {
        calls.answer(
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

    private record Answer(Own own, ResponseHeader header, Known known, Set<String> standbys) {

        GetClusterStatusResponse with(List<BrokerStatus> statuses, String siteId) {
            List<BrokerStatus> all = new ArrayList<>(List.of(own.shown()));
            for (BrokerStatus status : statuses) {
                boolean silent = !status.getError().isEmpty();
                all.add(silent ? ReplicaStatusMapping.withContact(status, own.replica()) : status);
            }
            ClusterSummary picture = new ClusterSummary(all, standbys);
            GetClusterStatusResponse.Builder response = GetClusterStatusResponse.newBuilder();
            known.address().toProto().ifPresent(response::setSharedAddress);
            return response.setHeader(header)
                    .setSiteId(siteId)
                    .addAllBrokers(picture.brokers())
                    .setHasQuorum(picture.hasQuorum())
                    .setFeatureLevel(known.featureLevel().value())
                    .setAttainableFeatureLevel(SupportedLevels.attainable(all).orElse(0))
                    .addAllWarnings(ClusterWarnings.of(all, known.disabled()))
                    .addAllWarnings(known.warnings())
                    .addAllWarnings(BackupStatuses.warnings(picture.brokers()))
                    .addAllWarnings(known.power().with(picture.brokers()))
                    .build();
        }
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
                    .addAllPowerDrivers(calls.settings().powerDrivers())
                    .setGroup(facts.raftGroup())
                    .setHighestFeatureLevel(FeatureLevel.highest().value())
                    .setClockTime(Timestamps.fromMillis(System.currentTimeMillis()))
                    .setLogTime(Times.of(calls.logTime()))
                    .setUptime(Times.of(uptime.isNegative() ? Duration.ZERO : uptime));
            Instant now = calls.clock().instant();
            replica.backups().ifPresent(backups -> shown.setBackups(BackupStatuses.toProto(backups, now)));
            sections.ifPresent(own -> own.addTo(shown));
            return new Own(status, shown.build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CompletionStage<ResponseHeader> header(Call call) {
        return known(call).thenApply(call::header);
    }

    private CompletionStage<ReadResult<Known>> known(Call call) {
        return call.read(Freshness.STALE, view -> Known.of(view, calls.logTime()));
    }

    /** Reads the site's settings from the state of the asked broker. */
    private record Known(
            FeatureLevel featureLevel,
            List<String> disabled,
            List<String> warnings,
            PowerWarnings power,
            SharedAddressStatus address) {

        static Known of(BrokerView view, LogTime now) {
            return new Known(
                    view.featureLevel(),
                    view.brokers().stream()
                            .filter(broker -> !broker.settings().enabled())
                            .map(broker -> broker.id().value())
                            .toList(),
                    Stream.of(
                                    HealthWarnings.of(view),
                                    GatewayWarnings.of(view),
                                    SecurityWarnings.of(view),
                                    CredentialWarnings.of(view, now),
                                    BackupStatuses.warnings(view))
                            .flatMap(List::stream)
                            .toList(),
                    PowerWarnings.of(view),
                    SharedAddressStatus.of(view));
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
                                .setError(StatusMapping.plainText(failure))
                                .build())
                        .toCompletableFuture()));
        return asked;
    }

    private static CompletableFuture<List<BrokerStatus>> all(List<CompletableFuture<BrokerStatus>> asked) {
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
    }
}
