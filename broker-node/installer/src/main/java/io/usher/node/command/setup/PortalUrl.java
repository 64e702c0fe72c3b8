package io.usher.node.command.setup;

import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import java.util.function.Predicate;

/**
 * Tells the site where its portal is, for the link of 'usher console'. Root on a broker does that, and never a gateway:
 * the link carries an administrator's sign-in.
 *
 * @param url as people are told it
 * @param isKept whether a URL that the site already has, with this host, stays
 */
record PortalUrl(LocalBroker site, String url, Predicate<String> isKept) implements SetupStep {
    @Override
    public String what() {
        return "set the portal URL of the site";
    }

    @Override
    public boolean isDone() {
        try (BrokerClient broker = site.connect()) {
            String present = broker.call(
                            SiteServiceGrpc.getGetSecuritySettingsMethod(),
                            GetSecuritySettingsRequest.getDefaultInstance())
                    .getSecuritySettings()
                    .getPortalUrl();
            return !present.isEmpty() && isKept.test(present.replaceAll("^https://|:[0-9]+$", ""));
        }
    }

    @Override
    public void run() {
        try (BrokerClient broker = site.connect()) {
            var _ = broker.call(
                    SiteServiceGrpc.getUpdateSecuritySettingsMethod(),
                    UpdateSecuritySettingsRequest.newBuilder()
                            .setSecuritySettings(SecuritySettings.newBuilder().setPortalUrl(url.replaceFirst("/$", "")))
                            .build());
        }
    }
}
