package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.IdentityPattern;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.ListRoleGrantsResponse;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleGrant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The role table over gRPC. */
class RoleGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void listsTheLongestIdentitiesPageByPage() {
        String longest = "cn:" + "\u754c".repeat(IdentityPattern.MAX_LENGTH - 3);
        RoleGrant first = grant(longest, Role.ROLE_OPERATOR);
        RoleGrant second = grant(longest, Role.ROLE_AUDITOR);
        ListRoleGrantsRequest.Builder request =
                ListRoleGrantsRequest.newBuilder().setPageSize(1);

        ListRoleGrantsResponse page = api.roles().listRoleGrants(request.build());
        ListRoleGrantsResponse next = api.roles()
                .listRoleGrants(request.setPageToken(page.getNextPageToken()).build());

        assertThat(page.getGrantsList()).containsExactly(first);
        assertThat(next.getGrantsList()).containsExactly(second);
        assertThat(next.getNextPageToken()).isEmpty();
    }

    private RoleGrant grant(String identity, Role role) {
        return api.roles()
                .grantRole(GrantRoleRequest.newBuilder()
                        .setIdentity(identity)
                        .setRole(role)
                        .build())
                .getGrant();
    }
}
