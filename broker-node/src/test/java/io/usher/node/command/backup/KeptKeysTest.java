package io.usher.node.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.security.UserName;
import io.usher.core.state.StateImage;
import io.usher.node.backup.BackupArchive;
import io.usher.node.backup.SavedMachine;
import io.usher.node.broker.KeptFiles;
import io.usher.node.broker.KeptSecrets;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.factor.SiteKey;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.Totp;
import io.usher.node.offline.OfflineBackups;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.storage.SnapshotFiles;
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

    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel4")
    void restoresTheFilesTheCaAndTheSecrets(KeptFiles kept) throws IOException {
        MachineFolders folders = restore(kept, "with-keys.backup");

        assertHasTheSavedKeys(kept, folders, "with-keys.sha256");
        if (kept.level().covers(FeatureLevel.SITE_CONFIG)) {
            KeptSecrets.assertConfigOpens(restoredState(folders), folders.storage(), kept.file("secrets"));
        }
    }

    @ParameterizedTest
    @MethodSource("io.usher.node.broker.KeptFiles#sinceLevel5")
    void restoresAScheduledBackup(KeptFiles kept) throws IOException {
        MachineFolders folders = restore(kept, "scheduled.backup");

        assertThat(kept.file("scheduled-digest.txt"))
                .hasContent(
                        OfflineBackups.inspect(kept.file("scheduled.backup")).digest());
        assertHasTheSavedKeys(kept, folders, "scheduled.sha256");
        KeptSecrets.assertConfigOpens(restoredState(folders), folders.storage(), kept.file("scheduled-secrets"));
    }

    /** Runs the steps of 'usher site restore' one by one, because the saved configuration has absolute paths. */
    private MachineFolders restore(KeptFiles kept, String name) throws IOException {
        Path backup = kept.file(name);
        MachineFolders folders = new MachineFolders(root);
        SavedMachine saved =
                PassphraseOption.decrypt(new BackupArchive(backup), PassphraseOption.read(kept.file("passphrase.txt")));

        new RestoredFiles(folders, saved, saved.host(), "test").run();
        Path configuration = folders.configuration(Service.BROKER);
        String asSaved = Files.readString(configuration);
        Files.writeString(configuration, asSaved.replace(SAVED_ROOT, root.toString()));
        new RestoredState(folders, backup, saved, 1).run();
        Files.writeString(configuration, asSaved);
        return folders;
    }

    private void assertHasTheSavedKeys(KeptFiles kept, MachineFolders folders, String checksums) throws IOException {
        assertThat(Files.readAllLines(kept.file(checksums))).isNotEmpty().allSatisfy(line -> {
            String[] fields = line.split(" +", 2);
            assertThat(root.resolve(fields[1])).hasDigest("SHA-256", fields[0]);
        });
        assertThat(folders.storage().resolve("restored")).isNotEmptyDirectory();
        assertThat(SiteAuthority.in(new TlsDirectory(folders.certificates(Service.BROKER))))
                .isPresent();
        SiteKey key = new SiteKeyFiles(folders.storage()).all().get(0);
        assertThat(kept.file("totp-secret.txt")).hasContent(Totp.text(key.open(authenticatorOfAnna(kept))));
    }

    /** The state with which the restored broker starts. */
    private static StateImage restoredState(MachineFolders folders) throws IOException {
        SnapshotFiles snapshots = new SnapshotFiles(folders.storage().resolve("restored"), new SiteId("harbour"));
        return snapshots.read(snapshots.list().get(0));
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
