package io.usher.node.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.security.UserName;
import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.SavedMachine;
import io.usher.node.broker.KeptFiles;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.factor.FactorKey;
import io.usher.node.factor.FactorKeyFiles;
import io.usher.node.factor.Totp;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A backup with keys that a release saved can be restored. */
class KeptKeysTest {

    /** The root of the machine on which the fixtures were made. */
    private static final String SAVED_ROOT = "/run/machine";

    @TempDir
    private Path root;

    /** Runs the steps of 'usher site restore' one by one, because the saved configuration has absolute paths. */
    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel4")
    void restoresTheFilesTheCaAndTheSecretsOfAuthenticators(KeptFiles kept) throws IOException {
        Path backup = kept.file("with-keys.backup");
        MachineFolders folders = new MachineFolders(root);
        SavedMachine saved =
                PassphraseOption.decrypt(new BackupArchive(backup), PassphraseOption.read(kept.file("passphrase.txt")));

        new RestoredFiles(folders, saved, saved.host(), "test").run();
        Path configuration = folders.configuration(Service.BROKER);
        String asSaved = Files.readString(configuration);
        Files.writeString(configuration, asSaved.replace(SAVED_ROOT, root.toString()));
        new RestoredState(folders, backup, saved, 1).run();
        Files.writeString(configuration, asSaved);

        assertThat(Files.readAllLines(kept.file("with-keys.sha256")))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String[] fields = line.split(" +", 2);
                    assertThat(root.resolve(fields[1])).hasDigest("SHA-256", fields[0]);
                });
        assertThat(folders.storage().resolve("restored")).isNotEmptyDirectory();
        assertThat(SiteAuthority.in(new TlsDirectory(folders.certificates(Service.BROKER))))
                .isPresent();
        FactorKey key = new FactorKeyFiles(folders.storage()).all().get(0);
        assertThat(kept.file("totp-secret.txt")).hasContent(Totp.text(key.open(authenticatorOfAnna(kept))));
    }

    private static Credential authenticatorOfAnna(KeptFiles kept) throws IOException {
        return Broker.restore(kept.backup())
                .view()
                .security()
                .secondFactors()
                .of(new UserName("anna"))
                .orElseThrow()
                .of(FactorKind.TOTP)
                .get(0)
                .credential();
    }
}
