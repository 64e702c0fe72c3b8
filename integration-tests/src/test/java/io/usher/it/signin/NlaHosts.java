package io.usher.it.signin;

import com.google.common.collect.Lists;
import com.google.common.io.BaseEncoding;
import io.usher.it.cluster.Closing;
import io.usher.it.cluster.OsProcess;
import io.usher.it.cluster.Waiting;
import io.usher.testing.FreePorts;
import io.usher.testing.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.crypto.digests.MD4Digest;

/** RDP servers on loopback that require NLA. All show one red screen. */
final class NlaHosts implements AutoCloseable {

    /** Of vera at FreeRDP, and wherever she uses NTLM. */
    static final String LOCAL_PASSWORD = "nur für diesen PC";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path folder;
    private final int firstPort = FreePorts.next(4);
    private final List<OsProcess> processes = new ArrayList<>();

    NlaHosts(Path folder) {
        this.folder = folder;
    }

    /** FreeRDP's server, which has only NTLM. */
    int freeRdpPort() {
        return firstPort;
    }

    /** The server of {@code nla_host.py}, which is TERMSRV/localhost in the domain. */
    int memberPort() {
        return firstPort + 2;
    }

    int oldTlsPort() {
        return firstPort + 3;
    }

    /** The member reads it for each connection. */
    Path keytab() {
        return folder.resolve("keytab");
    }

    /** The member blocks NTLM while this file exists. */
    Path ntlmBlock() {
        return folder.resolve("block-ntlm");
    }

    /** The folder of the member's certificate, which it also reads for each connection. */
    Path certificate() {
        return folder.resolve("member-certificate");
    }

    void start(Samba samba) throws IOException, GeneralSecurityException {
        String display = startScreen();
        Path sam = Files.writeString(folder.resolve("sam"), "vera:corp.example::" + ntHash() + ":::\n");
        startFreeRdp(display, freeRdpPort(), "/sec:nla", "/sam-file:" + sam, "+auth");
        startFreeRdp(display, firstPort + 1, "/sec:tls", "-auth");
        Path keytab = keytab();
        samba.tool("spn add TERMSRV/localhost DC$");
        samba.tool("domain exportkeytab " + keytab + " --principal=TERMSRV/localhost");
        Path certificate =
                Files.move(TestCertificate.withRsa("localhost", folder).folder(), certificate());
        Path users = Files.writeString(folder.resolve("ntlm-users"), "CORP:vera:" + LOCAL_PASSWORD + "\n");
        Path script = Path.of(System.getProperty("usher.source"), "integration-tests/src/test/python/nla_host.py");
        List<String> command = List.of(
                "env",
                "LC_ALL=C.UTF-8",
                "KRB5_CONFIG=/dev/null",
                "KRB5RCACHETYPE=none",
                "KRB5_KTNAME=" + keytab,
                "NTLM_USER_FILE=" + users,
                "NTLM_BLOCK_FILE=" + ntlmBlock(),
                "/usr/bin/python3",
                script.toString(),
                "" + memberPort(),
                "" + (firstPort + 1),
                certificate.resolve("server.crt").toString(),
                certificate.resolve("server.key").toString());
        processes.add(ServerPrograms.listening(command, memberPort(), folder.resolve("member.log")));
    }

    /** Returns the passwords that the domain member has received or refused. */
    List<String> attemptsAtMember() throws IOException {
        return Files.readAllLines(folder.resolve("member.log")).stream()
                .filter(line -> line.startsWith("logon") || line.startsWith("refused"))
                .toList();
    }

    private String startScreen() throws IOException {
        Path number = Files.createFile(folder.resolve("display"));
        String server = ServerPrograms.find("Xvfb") + " -displayfd 3 -screen 0 800x600x24 -nolisten tcp -noreset";
        processes.add(OsProcess.start(
                "Xvfb", List.of("sh", "-c", "exec " + server + " 3>\"$0\"", "" + number), folder.resolve("x.log")));
        Waiting.until("Xvfb has a display", LIMIT, () -> number.toFile().length() > 0);
        String display = ":" + Files.readString(number).strip();
        List<String> paint = List.of(ServerPrograms.find("xsetroot"), "-display", display, "-solid", "#c02020");
        OsProcess.start("xsetroot", paint, folder.resolve("x.log")).awaitEnd(LIMIT);
        return display;
    }

    private void startFreeRdp(String display, int port, String... options) throws IOException {
        Path home = Files.createDirectory(folder.resolve("freerdp-" + port));
        List<String> command = new ArrayList<>(List.of("env", "DISPLAY=" + display, "HOME=" + home));
        command.add(ServerPrograms.find("freerdp-shadow-cli", "freerdp-shadow-cli3"));
        command.addAll(List.of("/bind-address:127.0.0.1", "/port:" + port));
        command.addAll(List.of(options));
        processes.add(ServerPrograms.listening(command, port, home.resolve("log")));
    }

    private static String ntHash() {
        byte[] password = LOCAL_PASSWORD.getBytes(StandardCharsets.UTF_16LE);
        MD4Digest md4 = new MD4Digest();
        byte[] hash = new byte[md4.getDigestSize()];
        md4.update(password, 0, password.length);
        md4.doFinal(hash, 0);
        return BaseEncoding.base16().encode(hash);
    }

    @Override
    public void close() {
        Closing.all(Lists.reverse(processes).stream()
                .<AutoCloseable>map(process -> () -> process.stop(LIMIT))
                .toList());
    }
}
