package io.usher.node.siteconfig.section;

import io.usher.node.siteconfig.ConfigCatalog;
import io.usher.node.siteconfig.ConfigSection;
import java.util.ArrayList;
import java.util.List;

/** Lists the sections of the site's configuration, in the order in which they are shown. */
public final class SiteSections {
    public static final ConfigCatalog CATALOG = new ConfigCatalog(sections());

    private SiteSections() {}

    private static List<ConfigSection> sections() {
        List<ConfigSection> all = new ArrayList<>();
        // Sign-in and hosts
        all.add(new DirectorySection());
        all.add(new OidcSection());
        all.add(new HostAccountsSection());
        all.add(new WindowsSection());
        all.add(new AgentlessSection());
        all.add(new ExporterSection());

        // The portal
        all.add(new PortalSection());

        // Notifications
        all.add(new MailSection());
        all.add(new WebhookSection());

        all.add(new MonitoringSection());

        // The network
        all.add(new HttpProxySection());

        // Backups
        all.add(BackupSection.SECTION);

        all.add(new UpgradeSection());

        return all;
    }
}
