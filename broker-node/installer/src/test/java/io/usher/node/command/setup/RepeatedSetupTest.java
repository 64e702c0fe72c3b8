package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.command.setup.JoinSite.Written;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.JoinTokenText;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.JoinToken.Purpose;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine that has joined a site stays there, whatever is typed on it. */
class RepeatedSetupTest {

    @TempDir
    private Path root;

    private MachineFolders folders = new MachineFolders(Path.of("/"));

    @BeforeEach
    void foundASite() throws Exception {
        folders = new MachineFolders(root);
        Address api = new Address("127.0.0.1", 7400);
        new FirstCertificates(folders, "bremen", "m1", List.of("127.0.0.1"), Instant.now()).run();
        new WrittenConfiguration(
                        folders.configuration(Service.BROKER),
                        "usher site create",
                        new ServiceText(folders).broker("bremen", "m1", api, Optional.empty()))
                .run();
        new PreparedStorage(folders, "bremen", "m1").run();
    }

    @Test
    void goesOnWithTheSameSite() {
        PreparedStorage again = new PreparedStorage(folders, "bremen", "m1");

        again.check();
        assertThat(again.isDone()).isTrue();
        assertThat(new FirstCertificates(folders, "bremen", "m1", List.of("127.0.0.1"), Instant.now()).isDone())
                .isTrue();
    }

    @Test
    void refusesASecondSite() {
        assertThatThrownBy(new PreparedStorage(folders, "hamburg", "m1")::check)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("m1 of site bremen");
    }

    @Test
    void refusesToJoinAnotherSiteAndKeepsItsCertificates() throws Exception {
        JoinTokenText elsewhere = token(ByteString.copyFrom(new byte[32]));

        assertThatThrownBy(join(elsewhere)::check)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("a broker of another site");
        TlsDirectory directory = new TlsDirectory(folders.certificates(Service.BROKER));
        join(token(ByteString.copyFrom(SiteAuthority.in(directory).orElseThrow().fingerprint())))
                .check();
        assertThat(Files.exists(directory.apiKey())).isTrue();
    }

    @Test
    void writesThroughNoLinkThatAServiceHasLeft() throws Exception {
        Path ofRoot = Files.writeString(root.resolve("etc/shadow"), "secret");
        Path link =
                Files.createDirectories(folders.certificates(Service.GATEWAY)).resolve("ca.crt.new");
        Files.createSymbolicLink(link, ofRoot);

        assertThatThrownBy(new OwnGatewayCertificate(folders, "m1", Instant.now())::run)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("ca.crt.new is a link");
        // As if the link had appeared after the check.
        PemFiles.replace(link.resolveSibling("ca.crt"), "certificate");
        assertThat(ofRoot).hasContent("secret");
    }

    @Test
    void takesRdpAtThePortalOnlyWhereItIsOnAlready() throws Exception {
        new OwnGatewayCertificate(folders, "m1", Instant.now()).run();
        String fresh = gatewayText();
        assertThat(fresh).doesNotContain("resource:", "ports:");

        Files.writeString(
                folders.configuration(Service.GATEWAY), fresh.replace("portal:\n", "portal:\n  resource: office\n"));
        assertThat(gatewayText()).contains("\n  resource: office\n");
    }

    @Test
    void keepsThePortForRdpOnlyWhereItIsOpenAlready() throws Exception {
        new OwnGatewayCertificate(folders, "m1", Instant.now()).run();
        String fresh = gatewayText();
        Files.writeString(folders.configuration(Service.GATEWAY), fresh);
        assertThat(new ServiceText(folders).presentRdpResource()).isEmpty();

        Files.writeString(folders.configuration(Service.GATEWAY), "ports: ['0.0.0.0:3389=office']\n" + fresh);
        assertThat(new ServiceText(folders).presentRdpResource()).contains("office");
    }

    private String gatewayText() {
        PortalSetup.Portal portal = new PortalSetup.Portal(new Address("0.0.0.0", 443), List.of("desk.example"));
        return new ServiceText(folders)
                .gateway("m1", Optional.empty(), Optional.of(portal), List.of(new Address("127.0.0.1", 7400)));
    }

    private static JoinTokenText token(ByteString authority) {
        return new JoinTokenText(
                Purpose.PURPOSE_BROKER,
                "hamburg",
                List.of(new Address("127.0.0.1", 7400)),
                authority,
                "joinTokens/7-0",
                ByteString.copyFrom(new byte[16]));
    }

    private JoinSite join(JoinTokenText token) {
        return new JoinSite(
                folders,
                Service.BROKER,
                token,
                new JoinRequest("m1", List.of("127.0.0.1"), Optional.empty()),
                new Written("usher broker join", joined -> "", Optional.empty()));
    }
}
