package io.usher.node.api.error;

import io.usher.proto.v1.Consequence;
import java.util.List;
import java.util.stream.Collectors;

/** Refuses a change whose consequences its request has not confirmed. Expected, so it carries no stack trace. */
public final class UnconfirmedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient List<Consequence> consequences;

    /** @param consequences those that need a confirmation; at least one */
    public UnconfirmedException(List<Consequence> consequences) {
        super(
                consequences.stream().map(Consequence::getDescription).collect(Collectors.joining(", and ")),
                null,
                false,
                false);
        this.consequences = List.copyOf(consequences);
    }

    List<Consequence> consequences() {
        return consequences;
    }
}
