package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.GetSignInRequest;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import java.io.IOException;
import java.util.List;

/** What a host and a gateway of a new site are trusted with. The checks call the broker as the portal of m1 does. */
final class HostChecks implements AutoCloseable {
    private final SetUpSite site;
    private final ManagedChannel portal;

    HostChecks(SetUpSite site) throws IOException {
        this.site = site;
        Machine m1 = site.machine("m1");
        TlsDirectory files = new TlsDirectory(m1.root().resolve("var/lib/usher-gateway"));
        portal = Grpc.newChannelBuilder(
                        m1.address() + ":7400",
                        TlsChannelCredentials.newBuilder()
                                .trustManager(files.authority().toFile())
                                .keyManager(
                                        files.clientCertificate().toFile(),
                                        files.clientKey().toFile())
                                .build())
                .build();
    }

    void hostAccountsGetRolesOnlyIfAllowed() throws Exception {
        site.usher("role grant operator group:made-on-a-host");
        String token = SignInToken.create();
        SignInServiceGrpc.newBlockingStub(portal)
                .createSignIn(CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(SignIn.newBuilder()
                                .setUser("hanna")
                                .addGroups("made-on-a-host")
                                .setMethod(SignIn.Method.METHOD_HOST_ACCOUNT)
                                .setHost("hosts/h1"))
                        .build());
        assertThat(rolesOf(token)).isEmpty();

        site.usher("security update --host-account-roles --yes");
        try {
            assertThat(rolesOf(token)).containsExactly(Role.ROLE_OPERATOR);
        } finally {
            site.usher("security update --no-host-account-roles");
        }
    }

    void aPortalsKeyAloneOpensNoDesktop() {
        String session = SessionServiceGrpc.newBlockingStub(portal)
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("hanna")
                        .setResource("resources/desktop")
                        .build())
                .getAssignment()
                .getSession();
        PrepareLogonRequest request = PrepareLogonRequest.newBuilder()
                .setSession(session)
                .setOneTimePassword(true)
                .build();

        assertThatThrownBy(() -> LogonServiceGrpc.newBlockingStub(portal).prepareLogon(request))
                .hasMessageContaining("needs a sign-in of the session's user");
    }

    private List<Role> rolesOf(String token) {
        return SignInServiceGrpc.newBlockingStub(portal)
                .getSignIn(GetSignInRequest.newBuilder().setToken(token).build())
                .getSignIn()
                .getRolesList();
    }

    @Override
    public void close() {
        portal.shutdownNow();
    }
}
