package io.usher.node.command.setup;

import io.usher.node.cli.client.BrokerClient;
import io.usher.node.siteconfig.section.NotificationsSection;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import io.usher.proto.v1.UpdateSiteConfigRequest;

/**
 * Makes a new site strict, and has it send its conditions. It must run before roles are granted: a site that has any is
 * in use, and keeps its rules.
 */
record NewSiteSettings(LocalBroker site) implements SetupStep {

    @Override
    public String what() {
        return "choose the security and notification settings";
    }

    @Override
    public boolean isDone() {
        try (BrokerClient broker = site.connect()) {
            var roles =
                    broker.call(RoleServiceGrpc.getListRoleGrantsMethod(), ListRoleGrantsRequest.getDefaultInstance());
            return roles.getGrantsCount() > 0
                    || broker.call(
                                    SiteServiceGrpc.getGetSecuritySettingsMethod(),
                                    GetSecuritySettingsRequest.getDefaultInstance())
                            .getSecuritySettings()
                            .getStrict();
        }
    }

    @Override
    public void run() {
        try (BrokerClient broker = site.connect()) {
            var unusedConfig = broker.call(
                    SiteConfigServiceGrpc.getUpdateSiteConfigMethod(),
                    UpdateSiteConfigRequest.newBuilder()
                            .addChanges(SiteConfigValue.newBuilder()
                                    .setKey(NotificationsSection.CONDITIONS.name())
                                    .addValues("true"))
                            .build());
            var unused = broker.call(
                    SiteServiceGrpc.getUpdateSecuritySettingsMethod(),
                    UpdateSecuritySettingsRequest.newBuilder()
                            .setSecuritySettings(SecuritySettings.newBuilder()
                                    .setStrict(true)
                                    .setCloseTunnels(true)
                                    .setPreventLockouts(true)
                                    .setVerifyAgentlessHosts(true)
                                    .setGroupsFollowDomains(true)
                                    .setRestrictAuditors(true))
                            .build());
        }
    }
}
