package io.usher.node.cli;

import java.util.Optional;

/** The person at the terminal, if there is one. */
public interface Terminal {

    /** Whether a person sees the output and can answer. */
    boolean isInteractive();

    /** Asks a question that "y" or "yes" confirms; anything else does not. */
    boolean confirms(String question);

    /** Asks for a secret, which does not appear; empty where there is no answer. */
    Optional<String> asksForSecret(String question);
}
