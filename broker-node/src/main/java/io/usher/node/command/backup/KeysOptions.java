package io.usher.node.command.backup;

import io.usher.node.command.setup.MachineFolders;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Whether a new backup includes the site's keys. */
public final class KeysOptions {

    @Option(
            names = PassphraseOption.NAME,
            paramLabel = "FILE",
            description = "Include the site's keys and this machine's configuration, encrypted with the passphrase in"
                    + " this file. Only root on a broker can do this.")
    private Optional<Path> passphrase = Optional.empty();

    @Option(names = "--root", hidden = true, description = "Folder to read instead of the machine.")
    private Path root = Path.of("/");

    /** Returns the keys if they are asked for, or fails if this user on this machine cannot have them. */
    public Optional<LocalKeys> keys() {
        return passphrase.map(file -> LocalKeys.of(new MachineFolders(root), PassphraseOption.read(file)));
    }
}
