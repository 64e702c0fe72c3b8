package io.usher.node.api;

import io.usher.core.model.security.RoleTable;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.access.StaffAccounts;
import io.usher.node.api.call.Calls;
import io.usher.node.api.factor.SecondFactorGrpc;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.signin.SignInAttemptGrpc;
import io.usher.node.api.signin.SignInAttempts;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.SiteKeys;
import java.nio.file.Path;
import java.util.List;

/** Sign-ins for a site without roles. */
public final class SampleSignIns {

    private SampleSignIns() {}

    /** For the calls of staff, which need no key. */
    public static SecondFactorGrpc secondFactors(Calls calls) {
        SiteKeyFiles none = new SiteKeyFiles(Path.of("target", "no-storage"));
        return new SecondFactorGrpc(
                calls, new SiteKeys(none, List::of, Runnable::run), new StaffAccounts(List.of()), Runnable::run);
    }

    public static SignInGrpc service(Calls calls) {
        return new SignInGrpc(
                calls, new Authorization(() -> RoleTable.EMPTY, List.of()).withSignIns(calls, certificate -> false));
    }

    /** Attempts at a broker that leads. */
    public static SignInAttemptGrpc attempts(Calls calls, FakeControl control) {
        return new SignInAttemptGrpc(
                calls, PrimaryCalls.hereOnly(control), new SignInAttempts(calls), new StaffAccounts(List.of()));
    }
}
