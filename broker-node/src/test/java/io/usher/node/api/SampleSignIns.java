package io.usher.node.api;

import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.Calls;
import java.util.List;

/** Sign-ins for a site without roles. */
public final class SampleSignIns {

    private SampleSignIns() {}

    public static SignInGrpc service(Calls calls) {
        return new SignInGrpc(
                calls, new Authorization(() -> RoleTable.EMPTY, List.of()).withSignIns(calls, certificate -> false));
    }
}
