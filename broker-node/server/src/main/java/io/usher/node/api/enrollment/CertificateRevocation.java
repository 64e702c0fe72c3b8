package io.usher.node.api.enrollment;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.ClockCheck;
import io.usher.node.api.error.ApiException;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Revokes all certificates of a holder, also those that a clock has dated ahead of log time. */
record CertificateRevocation(ClockCheck clocks) {

    CompletionStage<Committed> revoke(Call call, RevokeCertificates command, String requestId) {
        return call.read(Freshness.LINEARIZABLE, BrokerView::featureLevel).thenCompose(level -> {
            LogTime now = new LogTime(clocks.now().toEpochMilli());
            if (level.value().covers(FeatureLevel.SECURITY)) {
                return call.submit(new RevokeCertificates(command.name(), command.unit(), Optional.of(now)), requestId);
            }
            return call.submit(command, requestId).thenApply(this::requireComplete);
        });
    }

    /** Below feature level 4 the log cannot hold the clock. Revoking the older certificates is better than nothing. */
    private Committed requireComplete(Committed committed) {
        Duration ahead = clocks.logTimeAhead();
        if (ahead.plus(ClockCheck.TOLERANCE).isNegative()) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_REVOCATION_INCOMPLETE, new Detail("difference", ClockCheck.apart(ahead)));
        }
        return committed;
    }
}
