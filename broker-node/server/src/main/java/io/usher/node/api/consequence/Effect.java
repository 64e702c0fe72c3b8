package io.usher.node.api.consequence;

import io.usher.proto.v1.Consequence.Kind;

/**
 * A consequence without those whom it affects.
 *
 * @param text continues the words "this change"
 */
record Effect(Kind kind, boolean needsConfirmation, String text) {

    /** An effect that is only announced. */
    static Effect notice(Kind kind, String text) {
        return new Effect(kind, false, text);
    }

    /** An effect that needs a confirmation. Every request that can have it needs the field confirm. */
    static Effect grave(Kind kind, String text) {
        return new Effect(kind, true, text);
    }
}
