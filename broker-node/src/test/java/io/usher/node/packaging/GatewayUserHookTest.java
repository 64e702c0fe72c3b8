package io.usher.node.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An upgrade moves the gateway to its own user. Accounts that every Linux has stand in for the package's two. */
class GatewayUserHookTest {
    /** A machine whose gateway has run as the broker's user. */
    private static final String MACHINE = """
            cd "$ROOT" && chmod 755 . && umask 022
            mkdir -p etc/usher var/lib
            install -d -o bin -g bin -m 700 var/lib/usher-gateway etc/usher/edge
            install -d -o bin -g bin -m 750 var/lib/usher-tls
            for file in var/lib/usher-gateway/client.key var/lib/usher-tls/ca.key etc/usher/edge/gateway.key \\
                etc/usher/portal.key etc/usher/webhook; do
              install -o bin -m 600 /dev/null $file
            done
            install -g bin -m 640 /dev/null etc/usher/oidc.secret
            install -m 600 /dev/null etc/shadow
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void setUpAMachine() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        run(MACHINE);
    }

    @Test
    void givesTheGatewayItsFilesAndNoOthers() throws Exception {
        String said = upgrade("""
                tls: {key: $ROOT/etc/usher/edge/gateway.key, ca: $ROOT/missing.crt}
                portal:
                  key: '$ROOT/etc/usher/portal.key' # not $ROOT/etc/usher/webhook
                sign-in:
                  oidc: {issuer: 'https://login.example/staff', client-secret-file: "$ROOT/etc/usher/oidc.secret"}
                """);

        assertThat(said).isEmpty();
        assertThat(readableBy("daemon").lines())
                .containsExactlyInAnyOrder("client.key", "gateway.key", "portal.key", "oidc.secret", "gateway.yaml");
        assertThat(readableBy("bin").lines()).as("for a rollback").contains("gateway.key", "portal.key");
        run("runuser -u daemon -- touch $ROOT/var/lib/usher-gateway/client.crt");
    }

    @Test
    void followsNoLinksAndSharesNothingOfTheBroker() throws Exception {
        run("runuser -u bin -- ln -s $ROOT/etc/shadow $ROOT/var/lib/usher-tls $ROOT/var/lib/usher-gateway/");
        run("runuser -u bin -- ln -s $ROOT/etc/usher/webhook $ROOT/etc/usher/edge/ca.crt");

        String said = upgrade("tls: {key: $ROOT/var/lib/usher-tls/ca.key, ca: $ROOT/etc/usher/edge/ca.crt}\n");

        assertThat(said.lines()).hasSize(2).allMatch(line -> line.contains("daemon, which cannot read"));
        assertThat(readableBy("daemon").lines()).containsExactlyInAnyOrder("client.key", "gateway.yaml");
    }

    private String upgrade(String configuration) throws Exception {
        return run("cat >$ROOT/etc/usher/gateway.yaml <<END\n" + configuration + "END\n"
                + "chmod 644 $ROOT/etc/usher/gateway.yaml && src/main/dist/lib/gateway-user-hook $ROOT");
    }

    private String readableBy(String user) throws Exception {
        return run("find $ROOT -type f -exec runuser -u " + user + " -- test -r {} ';' -printf '%f\\n'");
    }

    private String run(String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-ec", script).redirectErrorStream(true);
        shell.environment()
                .putAll(Map.of(
                        "ROOT", root.toRealPath().toString(),
                        "USHER_BROKER_USER", "bin",
                        "USHER_GATEWAY_USER", "daemon"));
        Process process = shell.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
