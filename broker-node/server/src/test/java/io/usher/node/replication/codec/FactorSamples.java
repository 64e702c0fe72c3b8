package io.usher.node.replication.codec;

import io.usher.core.command.ChallengeSignIn;
import io.usher.core.command.Command;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.EnrollmentLink;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.FactorProof;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.state.factor.FactorImage;
import java.util.List;
import java.util.Optional;

/** Second factors and their commands, with no field at its default. */
final class FactorSamples {

    private static final String TOKEN = SignInSamples.SIGN_IN.tokenSha256();
    private static final String LINK = "fedcba9876543210".repeat(4);
    private static final Credential PASSKEY = new Credential(FactorKind.PASSKEY, "aWQ", "a2V5", "desk.example");

    static final SecondFactorPolicy POLICY = new SecondFactorPolicy(
            true, Optional.of(new LogTime(86_400_000)), List.of(new AddressRange("10.0.0.0/8")), List.of("amr=mfa"));

    static final FactorImage IMAGE = new FactorImage(
            List.of(new UserFactors(
                    ModelSamples.at(972, 1),
                    ModelSamples.USER,
                    List.of(new Factor(PASSKEY, 7, new LogTime(1_234))),
                    5,
                    new LogTime(31_234),
                    Optional.of(new EnrollmentLink(LINK, new LogTime(259_201_234), false)))),
            List.of(new SignInFactor(
                    SignInSamples.SIGN_IN.id(),
                    "Y2hhbGxlbmdl",
                    new LogTime(901_234),
                    Optional.of(new FactorProof(FactorKind.NETWORK, "10.1.2.3", new LogTime(1_234))))));

    static final List<Command> COMMANDS = List.of(
            new ChallengeSignIn(TOKEN, "Y2hhbGxlbmdl"),
            new VerifySecondFactor(TOKEN, new FactorAttempt(FactorKind.PASSKEY, "aWQ", 8, "Y2hhbGxlbmdl"), "10.1.2.3"),
            new EnrollSecondFactor(TOKEN, new NewFactor(PASSKEY, 7, "Y2hhbGxlbmdl"), LINK, "10.1.2.3"),
            new ResetSecondFactors(ModelSamples.USER, LINK));

    private FactorSamples() {}
}
