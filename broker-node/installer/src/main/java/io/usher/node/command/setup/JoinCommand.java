package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.option.TokenArgument;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.enrollment.MachineEnrollment;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** A command that adds this machine to a site. */
abstract class JoinCommand extends SetupCommand {
    /** The options that ask for no other configuration, if an id or a pool is the present one. */
    private static final Set<String> NEUTRAL = Set.of("--root", "--dry-run", "--verbose", "--id", "--pool");

    @Parameters(
            paramLabel = "TOKEN",
            // A shell splits a token that a mail program has wrapped.
            arity = "1..*",
            hideParamSyntax = true,
            description =
                    "The join token, which 'usher site create' and 'usher token create' print; - for standard input.")
    private List<String> pieces = List.of();

    @Mixin
    private NameOptions names;

    /** Reads the token. Its text is a secret, and in no message. */
    final JoinTokenText token(Purpose purpose) {
        JoinTokenText token;
        try {
            token = JoinTokenText.parse(
                    TokenArgument.text(String.join("", pieces), surroundings().terminal(), System.in));
        } catch (IllegalArgumentException e) {
            throw unusable(String.valueOf(e.getMessage()), "otherwise ask an administrator for a new one");
        }
        if (token.purpose() != purpose) {
            throw unusable(
                    "it is for a " + token.purposeWord(),
                    "use it with " + command(token.purpose()) + ", or ask an administrator for another one");
        }
        return token;
    }

    private static String command(Purpose purpose) {
        return switch (purpose) {
            case PURPOSE_BROKER -> "'usher broker join'";
            case PURPOSE_HOST -> "'usher host join'";
            case PURPOSE_GATEWAY -> "'usher gateway join'";
            default -> "'usher login'";
        };
    }

    private static CommandFailedException unusable(String why, String toDo) {
        return new CommandFailedException(ExitCode.USAGE, "cannot use this join token", why, toDo);
    }

    /**
     * Returns the name under which a machine that is locked out joins again with the configuration that it has; empty
     * for any other machine, and if the options ask for another configuration.
     */
    final Optional<String> formerName(MachineEnrollment enrollment) {
        ParseResult typed = spec().commandLine().getParseResult();
        Optional<String> name = enrollment
                .name()
                .filter(known -> typed.matchedOptions().stream().allMatch(o -> NEUTRAL.contains(o.longestName())))
                .filter(known -> !typed.hasMatchedOption("--id") || known.equals(id()));
        try {
            return name.isPresent() && (enrollment.hasRejoined() || enrollment.isLockedOut(Instant.now()))
                    ? name
                    : Optional.empty();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(enrollment.directory().path(), e);
        }
    }

    final String id() {
        return names.id(folders());
    }

    /** Where others reach this machine: by default where the site sees it. */
    final String address(JoinTokenText token) {
        return names.address(() -> OwnAddress.towards(token.brokers().get(0).host()));
    }
}
