package io.usher.node.command.setup;

import com.google.common.io.BaseEncoding;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.siteconfig.ServedConfig;
import io.usher.node.siteconfig.section.BackupSection;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.util.Optional;

/** Gives a site a random passphrase, so that its backups include its keys. Nothing can show it a second time. */
final class BackupPassphrase implements SetupStep {
    private static final int RANDOM_BYTES = 15;

    /** In groups and in one case, for those who copy it by hand. */
    private static final BaseEncoding TEXT = BaseEncoding.base32().lowerCase().withSeparator("-", 4);

    private final LocalBroker site;
    private Optional<String> created = Optional.empty();

    BackupPassphrase(LocalBroker site) {
        this.site = site;
    }

    @Override
    public String what() {
        return "create a passphrase for the site's keys in the daily backups";
    }

    /** A repeated command leaves alone what an administrator has chosen since, including no backups. */
    @Override
    public boolean isDone() {
        try (BrokerClient broker = site.connect()) {
            ServedConfig config = ServedConfig.read(broker);
            return config.find(BackupSection.PASSPHRASE.name()).orElseThrow().getIsSet()
                    || config.find(BackupSection.ENABLED.name())
                            .filter(enabled -> enabled.getValuesList().contains("false"))
                            .isPresent();
        }
    }

    @Override
    public void run() {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        String passphrase = TEXT.encode(random);
        SiteConfigValue.Builder change = SiteConfigValue.newBuilder()
                .setKey(BackupSection.PASSPHRASE.name())
                .addValues(passphrase);
        try (BrokerClient broker = site.connect()) {
            var _ = broker.call(
                    SiteConfigServiceGrpc.getUpdateSiteConfigMethod(),
                    UpdateSiteConfigRequest.newBuilder().addChanges(change).build());
        }
        created = Optional.of(passphrase);
    }

    /** Prints the passphrase if this run has created it. */
    void report(PrintWriter out) {
        if (created.isPresent()) {
            out.println(
                    "Every broker saves a daily backup in " + site.folders().storage() + "-backups. To restore the");
            out.println("site you need one of these files and this passphrase. Save it now: it is not shown again.");
            out.println("  Backup passphrase: " + created.get());
        } else {
            out.println(
                    "The backup settings were not changed. If you do not have their passphrase, set a new one with");
            out.println("'usher backup schedule --passphrase-file FILE'.");
        }
        out.flush();
    }
}
