package io.usher.node.api.call;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.state.Limits;
import io.usher.node.condition.Condition;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.SiteCondition;
import java.util.List;

/**
 * The conditions that gateways have lately reported to this broker. They stay out of the log, so they need no quorum.
 * Thread-safe.
 */
public final class GatewayConditions {
    private static final int MAX_OF_A_GATEWAY = 8;

    private final Cache<String, List<Condition>> reported;

    GatewayConditions(Ticker ticker) {
        // A gateway that has moved to another broker no longer corrects its report here.
        reported = CacheBuilder.newBuilder()
                .ticker(ticker)
                .expireAfterWrite(Gateway.TIMEOUT)
                .maximumSize(Limits.GATEWAYS)
                .build();
    }

    /** Replaces the report of a gateway, which can speak only for itself. */
    public void report(String gateway, List<SiteCondition> conditions) {
        reported.put(
                gateway,
                conditions.stream()
                        .limit(MAX_OF_A_GATEWAY)
                        .map(given -> ConditionMessages.fromProto(given).about(gateway))
                        .toList());
    }

    public List<Condition> all() {
        return reported.asMap().values().stream().flatMap(List::stream).toList();
    }
}
