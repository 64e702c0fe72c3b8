package io.usher.node.cli.login;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.Version;
import io.usher.node.cli.client.SavedLogin;
import io.usher.node.cli.option.OutputOptions;
import io.usher.node.cli.output.ChangeVerb;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Revokes the key of a login, and removes the login. */
@Command(
        name = "logout",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = {
            "Have the site revoke the key of the latest login, or of the one for --site, and delete the login.",
            "Your logins on other machines stay valid. The files are deleted even if the site cannot be reached."
        },
        footer = "  usher logout")
public final class LogoutCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--site", paramLabel = "ID", description = "Id of the site.")
    private Optional<String> site = Optional.empty();

    @Override
    public Integer call() {
        Map<String, String> environment = CommandEnvironment.of(spec).environment();
        SavedLogin login = SavedLogin.find(environment, site)
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "nothing was removed",
                        "you are not signed in"
                                + site.map(id -> " to site " + id).orElse(""),
                        "sign in with 'usher login'"));
        Optional<CommandFailedException> notRevoked = LoginRevocation.attempt(login, spec);
        try {
            login.forget();
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "cannot remove the login", FileFailureText.of(e), "delete " + login.directory());
        }
        if (notRevoked.isPresent()) {
            throw notRevoked.get();
        }
        OutputOptions.defaultPrinter(spec)
                .summary(
                        ChangeVerb.REMOVE,
                        "your login" + login.site().map(id -> " to site " + id).orElse(""));
        return ExitCode.DONE.code();
    }
}
