package io.usher.node.api.mapping;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maps the constants of an enum of the core to those of the API by their names, where the API's have a prefix.
 *
 * @param <C> enum of the core
 * @param <P> enum of the API
 */
public final class EnumMapping<C extends Enum<C>, P extends Enum<P>> {

    private final Map<C, P> toProto;
    private final Map<P, C> toCore;

    private EnumMapping(Map<C, P> toProto, Map<P, C> toCore) {
        this.toProto = toProto;
        this.toCore = toCore;
    }

    /** Maps an enum of which the API has all constants. */
    public static <C extends Enum<C>, P extends Enum<P>> EnumMapping<C, P> of(
            Class<C> core, Class<P> proto, String prefix) {
        return of(core, proto, prefix, Set.of());
    }

    /**
     * Maps two enums.
     *
     * @param unmapped constants of the core that the API does not have
     * @throws IllegalArgumentException when the API's enum lacks another constant of the core's
     */
    static <C extends Enum<C>, P extends Enum<P>> EnumMapping<C, P> of(
            Class<C> core, Class<P> proto, String prefix, Set<C> unmapped) {
        Map<C, P> toProto = new EnumMap<>(core);
        Map<P, C> toCore = new EnumMap<>(proto);
        for (C constant : core.getEnumConstants()) {
            if (unmapped.contains(constant)) {
                continue;
            }
            P counterpart = Enum.valueOf(proto, prefix + constant.name());
            toProto.put(constant, counterpart);
            toCore.put(counterpart, constant);
        }
        return new EnumMapping<>(toProto, toCore);
    }

    public P toProto(C constant) {
        P counterpart = toProto.get(constant);
        if (counterpart == null) {
            throw new IllegalStateException("every constant was paired, found " + constant);
        }
        return counterpart;
    }

    /**
     * Returns the core's constant.
     *
     * @throws IllegalArgumentException when the core has none: the value is not set, or is from a later version
     */
    public C toCore(P constant) {
        C counterpart = toCore.get(constant);
        if (counterpart == null) {
            throw new IllegalArgumentException(
                    "must be one of " + Arrays.toString(toCore.keySet().toArray()) + ", found " + constant);
        }
        return counterpart;
    }

    /** Returns the API's constant; empty for one that the API does not have. */
    Optional<P> find(C constant) {
        return Optional.ofNullable(toProto.get(constant));
    }
}
