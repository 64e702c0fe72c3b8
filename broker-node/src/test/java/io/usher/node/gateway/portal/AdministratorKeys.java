package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.usher.node.broker.EnrollingBroker;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.Run;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.RoleServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A site with its own CA, and the logins and unused tokens with which vera is an administrator there. */
final class AdministratorKeys implements AutoCloseable {

    private final Path folder;
    private final EnrollingBroker broker;
    private final List<ManagedChannel> keys;
    private final List<String> tokens;

    AdministratorKeys(Path folder) throws Exception {
        this.folder = folder;
        broker = new EnrollingBroker(folder);
        TlsDirectory alice = broker.certified("alice", SiteAuthority.USERS);
        usher(
                "alice",
                "login " + broker.address() + " --ca " + alice.authority() + " --cert " + alice.clientCertificate()
                        + " --key " + alice.clientKey());
        usher("alice", "role grant admin cn:alice");
        usher("desk", "login " + token("alice", "vera --role admin"));
        usher("laptop", "login " + token("alice", "Vera"));
        usher("phone", "login " + token("alice", "vera"));
        keys = List.of(copyOfKey("desk"), copyOfKey("phone"), copyOfKey("laptop"));
        tokens = List.of(token("alice", "vera"), token("desk", "friend"), token("alice", "bob"));
    }

    private ManagedChannel copyOfKey(String home) throws Exception {
        return broker.connect(folder.resolve(home).resolve(".config/usher/bremen"));
    }

    private String token(String home, String user) {
        return usher(home, "token create user " + user + " -o name").strip();
    }

    String usher(String home, String command) {
        Run run = run(home, command);
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        return run.out();
    }

    private Run run(String home, String command) {
        return Run.in(Map.of("HOME", folder.resolve(home).toString()), command.split(" "));
    }

    /** For the key of the desk, another key, one under another spelling, and tokens for her, by her and of others. */
    List<String> outcomes() {
        return Stream.concat(
                        keys.stream().map(AdministratorKeys::isAccepted),
                        tokens.stream()
                                .map(token -> run("new", "login " + token).code() == ExitCode.DONE))
                .map(isValid -> isValid ? "valid" : "revoked")
                .toList();
    }

    private static boolean isAccepted(ManagedChannel key) {
        try {
            var _ = RoleServiceGrpc.newBlockingStub(key).getCaller(GetCallerRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
            return false;
        }
    }

    @Override
    public void close() {
        broker.close();
    }
}
