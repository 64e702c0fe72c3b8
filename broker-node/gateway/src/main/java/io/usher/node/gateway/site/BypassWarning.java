package io.usher.node.gateway.site;

import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.config.PortalConfig;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.OidcSection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if RDP by user name bypasses the site's sign-in settings, which the check of the gateway's file cannot see. */
public final class BypassWarning {
    private static final Logger LOG = LoggerFactory.getLogger(BypassWarning.class);

    private final SiteFollower site;
    private boolean wasSet;

    private BypassWarning(SiteFollower site) {
        this.site = site;
    }

    /** Warns each time that the site gets a directory or provider, if the gateway accepts RDP by user name. */
    public static void follow(GatewayConfig config, SiteFollower site) {
        if (!config.ports().isEmpty()
                || config.portal().flatMap(PortalConfig::resource).isPresent()) {
            site.afterRead(new BypassWarning(site)::check);
        }
    }

    private void check() {
        boolean isSet = site.isSet(new DirectorySection()) || site.isSet(new OidcSection());
        if (isSet && !wasSet) {
            LOG.warn("ports and portal.resource let RDP clients in with a host password alone, which bypasses the"
                    + " site's sign-in settings; remove them unless only trusted networks reach this gateway");
        }
        wasSet = isSet;
    }
}
