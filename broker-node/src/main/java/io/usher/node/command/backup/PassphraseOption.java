package io.usher.node.command.backup;

import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.SavedMachine;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.Terminal;
import io.usher.node.files.SecretFile;
import io.usher.node.pki.Passphrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The passphrase of an existing backup. */
public final class PassphraseOption {

    static final String NAME = "--passphrase-file";

    @Option(names = NAME, paramLabel = "FILE", description = "File with the passphrase of the keys in the backup.")
    private Optional<Path> file = Optional.empty();

    static Passphrase read(Path file) {
        return new Passphrase(text(file));
    }

    static String text(Path file) {
        try {
            return SecretFile.read(file);
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot read the passphrase",
                    FileFailureText.of(e.getCause() == null ? e : e.getCause()),
                    "give " + NAME + " a file with the passphrase on one line");
        }
    }

    /**
     * Checks the keys of a backup, as far as the option allows.
     *
     * @return a sentence about them; empty if the backup has none
     */
    public Optional<String> verify(Path backup) throws IOException {
        BackupArchive archive = new BackupArchive(backup);
        if (file.isPresent()) {
            requireKeys(archive);
            return Optional.of("The passphrase opens the site's keys and the configuration of broker "
                    + decrypt(archive, read(file.get())).broker() + ".");
        }
        if (!archive.hasKeys()) {
            return Optional.empty();
        }
        var _ = archive.encryptedKeys();
        return Optional.of("The backup includes the site's keys. Add " + NAME + " to check the passphrase.");
    }

    /** Decrypts the keys of a backup; asks for the passphrase if the option is not given. */
    SavedMachine open(BackupArchive backup, Terminal terminal) throws IOException {
        requireKeys(backup);
        Passphrase passphrase = file.map(PassphraseOption::read)
                .or(() -> terminal.isInteractive()
                        ? terminal.asksForSecret("Passphrase of the backup:").map(Passphrase::new)
                        : Optional.empty())
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.USAGE,
                        "cannot decrypt the keys in " + backup.file(),
                        "the passphrase is missing",
                        "give " + NAME + ", or run the command at a terminal"));
        return decrypt(backup, passphrase);
    }

    static SavedMachine decrypt(BackupArchive backup, Passphrase passphrase) throws IOException {
        return SavedMachine.in(backup, passphrase)
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.NOT_PERMITTED,
                        "cannot decrypt the keys in " + backup.file(),
                        "the passphrase is wrong, or the file has been modified",
                        "use the passphrase with which this backup was saved"));
    }

    private static void requireKeys(BackupArchive backup) throws IOException {
        if (!backup.hasKeys()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    backup.file() + " does not include the site's keys",
                    "it was saved without a passphrase",
                    "use another backup, or 'usher backup restore' on a machine that has the keys");
        }
    }
}
