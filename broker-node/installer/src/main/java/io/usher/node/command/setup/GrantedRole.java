package io.usher.node.command.setup;

import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;

/** Grants a role in the site. */
record GrantedRole(LocalBroker site, Role role, String identity) implements SetupStep {

    @Override
    public String what() {
        return "grant the role " + Wording.word(role) + " to " + identity;
    }

    @Override
    public boolean isDone() {
        try (BrokerClient broker = site.connect()) {
            return broker
                    .call(RoleServiceGrpc.getListRoleGrantsMethod(), ListRoleGrantsRequest.getDefaultInstance())
                    .getGrantsList()
                    .stream()
                    .anyMatch(grant ->
                            grant.getRole() == role && grant.getIdentity().equals(identity));
        }
    }

    @Override
    public void run() {
        try (BrokerClient broker = site.connect()) {
            var _ = broker.call(
                    RoleServiceGrpc.getGrantRoleMethod(),
                    GrantRoleRequest.newBuilder()
                            .setRole(role)
                            .setIdentity(identity)
                            .build());
        }
    }
}
