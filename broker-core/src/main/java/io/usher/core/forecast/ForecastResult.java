package io.usher.core.forecast;

import io.usher.core.command.RefusalReason;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a forecast.
 *
 * @param hosts all hosts, in order of id
 * @param granted logons that would get a session, by the rule that gave it
 * @param refused logons that would get none, by the reason
 * @param decision of the first logon that would be refused for want of a seat, otherwise of the first other refusal,
 *     otherwise of the last granted logon
 */
public record ForecastResult(
        List<HostForecast> hosts,
        Map<DecisionRule, Integer> granted,
        Map<RefusalReason, Integer> refused,
        Optional<Decision> decision)
        implements Forecast.Result {

    public ForecastResult {
        hosts = List.copyOf(hosts);
        granted = copy(granted, DecisionRule.class);
        refused = copy(refused, RefusalReason.class);
    }

    /** In order of the constants. */
    private static <E extends Enum<E>> Map<E, Integer> copy(Map<E, Integer> counts, Class<E> type) {
        EnumMap<E, Integer> copy = new EnumMap<>(type);
        copy.putAll(counts);
        return Collections.unmodifiableMap(copy);
    }
}
