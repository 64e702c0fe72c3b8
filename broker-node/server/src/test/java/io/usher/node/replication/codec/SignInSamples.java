package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.UnlockSignIn;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.ShadowOutcome;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.SignInStatus;
import io.usher.core.model.session.SessionId;
import java.util.List;
import java.util.Optional;

/** Sign-ins and their commands, with no field at its default. */
final class SignInSamples {

    private static final List<GroupName> GROUPS = List.of(new GroupName("staff"));
    private static final SignInSource SOURCE = new SignInSource("192.0.2.7", "m1");

    static final SignIn SIGN_IN = new SignIn(
            ModelSamples.at(970, 1),
            "0123456789abcdef".repeat(4),
            new SignInClaims(
                    ModelSamples.USER,
                    GROUPS,
                    SignInMethod.CALLER,
                    "5a".repeat(16),
                    List.of("cn:ada", "ou:staff"),
                    List.of("MIIB")),
            new LogTime(43_201_234),
            Optional.of(SOURCE),
            Optional.of(
                    new SignInStatus(new LogTime(1_234), new LogTime(2_234), new LogTime(301_234), "sealed", true)));

    static final KnownGroups KNOWN = new KnownGroups(
            ModelSamples.at(971, 1),
            ModelSamples.USER,
            GROUPS,
            new LogTime(2_592_001_234L),
            Optional.of(new HostId("h1")));

    static final KnownBrowser BROWSER =
            new KnownBrowser(ModelSamples.at(972, 1), ModelSamples.USER, "b".repeat(64), new LogTime(7_776_001_234L));

    static final LinkedAccount LINKED = new LinkedAccount(
            ModelSamples.at(973, 1),
            ModelSamples.USER,
            new ProviderAccount("c".repeat(64), "d".repeat(64)),
            new LogTime(8_776_001_234L));

    static final List<Command> COMMANDS = List.of(
            new CreateSignIn(SIGN_IN.tokenSha256(), SIGN_IN.claims()),
            new RecordLogon(new SessionId(ModelSamples.at(9, 1)), "cn:m1", true),
            HealthSamples.LOGON,
            HealthSamples.IDENTITY,
            new RecordShadow(new SessionId(ModelSamples.at(9, 1)), "user:helga", true, ShadowOutcome.DECLINED),
            new DeleteSignIn(SIGN_IN.tokenSha256()),
            new UpdateSignIn(SIGN_IN.tokenSha256(), UpdateSignIn.Step.CONFIRM, GROUPS, "sealed"),
            new RecordSignInFailures(
                    List.of(
                            new SignInFailure(
                                    Optional.of(ModelSamples.USER), SignInFailure.Reason.WRONG_PASSWORD, SOURCE, 3),
                            new SignInFailure(Optional.empty(), SignInFailure.Reason.TOO_MANY_ATTEMPTS, SOURCE, 1)),
                    7),
            new UnlockSignIn(ModelSamples.USER, false),
            new SignOutUser(ModelSamples.USER));

    private SignInSamples() {}
}
