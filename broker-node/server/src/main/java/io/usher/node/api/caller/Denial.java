package io.usher.node.api.caller;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.security.Role;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.proto.v1.ErrorReason;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The error for a call that is not permitted: which role is needed, which identity was found, what to do. Reveals no
 * more than the caller has shown.
 */
public record Denial(String call, String needed, String found) {

    public static Denial of(String call, Set<Role> needed, Caller caller) {
        String text = needed.stream().sorted().map(RoleMapping::word).collect(Collectors.joining(" or "));
        return new Denial(call, text.isEmpty() ? "(none)" : text, caller.text());
    }

    public ApiException because(String reason) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_PERMISSION_DENIED,
                new Detail("call", call),
                new Detail("needed", needed),
                new Detail("found", found),
                new Detail("why", reason));
    }

    /** The caller is not authenticated. */
    public static ApiException unknown(String call, String found) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_UNAUTHENTICATED, new Detail("call", call), new Detail("found", found));
    }
}
