package io.usher.node.command.setup;

import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.GetSecuritySettingsRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;

/**
 * Makes a new site strict. It must run before roles are granted: a site that has any is in use, and keeps its rules.
 */
record StrictSecurity(LocalBroker site) implements SetupStep {

    @Override
    public String what() {
        return "choose the security settings";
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
