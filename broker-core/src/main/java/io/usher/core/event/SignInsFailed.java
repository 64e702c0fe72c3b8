package io.usher.core.event;

import io.usher.core.model.security.SignInFailure;
import java.util.List;

/** Attempts to sign in have failed in the last seconds, and the omitted ones too. Changes no state. */
public record SignInsFailed(List<SignInFailure> failures, int omitted) implements Event.SignInEvent {

    public SignInsFailed {
        failures = List.copyOf(failures);
    }
}
