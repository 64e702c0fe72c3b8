package io.usher.node.api.mapping;

import io.usher.core.command.RefusalReason;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.PoolFinding;
import io.usher.core.model.decision.Refused;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.session.ClientInfo;
import io.usher.proto.v1.ErrorReason;

/** Maps decisions. */
public final class DecisionMapping {

    private static final EnumMapping<Verdict, io.usher.proto.v1.Decision.Verdict> VERDICTS =
            EnumMapping.of(Verdict.class, io.usher.proto.v1.Decision.Verdict.class, "VERDICT_");

    private static final EnumMapping<RefusalReason, ErrorReason> REASONS =
            EnumMapping.of(RefusalReason.class, ErrorReason.class, "ERROR_REASON_");

    private DecisionMapping() {}

    public static io.usher.proto.v1.Decision toProto(Decision decision) {
        io.usher.proto.v1.Decision.Builder builder = io.usher.proto.v1.Decision.newBuilder()
                .setName(Names.ofDecision(decision.position()))
                .setDecisionTime(Times.of(decision.time()))
                .setUser(decision.user().value())
                .setResource(Names.of(decision.resource()))
                .setRule(SessionMapping.toProto(decision.rule()))
                .setChosenHost(decision.chosen().map(Names::of).orElse(""));
        decision.method().ifPresent(method -> builder.setMethod(PoolMapping.toProto(method)));
        decision.candidates().forEach(candidate -> builder.addCandidates(toProto(candidate)));
        decision.counts().forEach(count -> builder.addCounts(toProto(count)));
        decision.limits().forEach(finding -> builder.addLimits(LimitMapping.toProto(finding)));
        decision.pools().forEach(finding -> builder.addPools(toProto(finding)));
        decision.filters().forEach(finding -> builder.addFilters(FilterMapping.toProto(finding, decision.resource())));
        builder.addAllLabels(LabelMapping.toProto(decision.labels()));
        decision.refused().ifPresent(refused -> fill(builder, refused));
        return builder.build();
    }

    private static void fill(io.usher.proto.v1.Decision.Builder builder, Refused refused) {
        ClientInfo client = refused.client();
        builder.setRefusalReason(REASONS.toProto(RefusalReason.valueOf(refused.reason())))
                .setClientName(client.name())
                .setClientAddress(client.address())
                .setClientOs(client.operatingSystem())
                .setGateway(client.gateway())
                .addAllGroups(refused.groups().stream().map(GroupName::value).toList())
                .setFurtherGroupCount(refused.furtherGroups());
    }

    private static io.usher.proto.v1.Decision.Candidate toProto(CandidateVerdict candidate) {
        return io.usher.proto.v1.Decision.Candidate.newBuilder()
                .setHost(Names.of(candidate.host()))
                .setVerdict(VERDICTS.toProto(candidate.verdict()))
                .setScore(candidate.score())
                .setSessionsTerm(candidate.terms().sessions())
                .setMemoryTerm(candidate.terms().memory())
                .setCpuTerm(candidate.terms().cpu())
                .setCustomTerm(candidate.terms().custom())
                .setWeight(candidate.terms().weight())
                .build();
    }

    private static io.usher.proto.v1.Decision.PoolFinding toProto(PoolFinding finding) {
        return io.usher.proto.v1.Decision.PoolFinding.newBuilder()
                .setPool(Names.of(finding.pool()))
                .setMethod(PoolMapping.toProto(finding.method()))
                .addAllCounts(
                        finding.counts().stream().map(DecisionMapping::toProto).toList())
                .build();
    }

    private static io.usher.proto.v1.Decision.VerdictCount toProto(VerdictCount count) {
        return io.usher.proto.v1.Decision.VerdictCount.newBuilder()
                .setVerdict(VERDICTS.toProto(count.verdict()))
                .setHosts(count.hosts())
                .build();
    }
}
