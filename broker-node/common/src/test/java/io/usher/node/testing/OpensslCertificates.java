package io.usher.node.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Certificates as openssl writes them: leaf.crt for desk.example.net with leaf.key, issuer.crt, root.crt, and
 * cross.crt, an expired certificate of that root from an older one.
 */
public record OpensslCertificates(Path folder) {

    public static OpensslCertificates in(Path folder) throws IOException {
        OpensslCertificates made = new OpensslCertificates(folder);
        made.run("""
                for n in old root issuer leaf; do openssl ecparam -name prime256v1 -genkey -out $n.key; done
                for n in old root; do openssl req -x509 -key $n.key -subj /CN=$n -days 900 -out $n.crt; done
                sign() {
                  openssl req -new -key $1.key -subj /CN=$1 |
                    openssl x509 -req -CA $2.crt -CAkey $2.key -days $3 -extfile <(echo $4)
                }
                sign issuer root 500 basicConstraints=critical,CA:TRUE >issuer.crt
                sign leaf issuer 90 subjectAltName=DNS:desk.example.net >leaf.crt
                sign root old 0 basicConstraints=critical,CA:TRUE >cross.crt
                """);
        return made;
    }

    /** Exports leaf and issuer as leaf.pfx, and leaves the password in password.txt. */
    public Path pfx(String options, String password) throws IOException {
        Files.writeString(folder.resolve("password.txt"), password + "\n");
        run("openssl pkcs12 -export -in leaf.crt -certfile issuer.crt -inkey leaf.key -passout file:password.txt"
                + " -out leaf.pfx " + options);
        return folder.resolve("leaf.pfx");
    }

    private void run(String script) throws IOException {
        Process shell = new ProcessBuilder("bash", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.onExit().join().exitValue()).as(output).isZero();
    }
}
