package io.usher.it.loopback;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** An SMTP relay on loopback that accepts everything, and keeps the subjects. */
final class MailSink implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<String> subjects = new CopyOnWriteArrayList<>();

    MailSink() throws IOException {
        new Thread(this::accept, "mail-sink").start();
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    List<String> subjects() {
        return List.copyOf(subjects);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                var out = new PrintStream(socket.getOutputStream(), true, StandardCharsets.UTF_8);
                out.print("220 ready\r\n");
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    if (line.equals("DATA")) {
                        out.print("354 go ahead\r\n");
                        in.lines()
                                .takeWhile(text -> !text.equals("."))
                                .filter(text -> text.startsWith("Subject: "))
                                .forEach(subjects::add);
                    }
                    out.print("250 ok\r\n");
                }
            } catch (IOException e) {
                LoggerFactory.getLogger(MailSink.class).debug("a client has left, or the relay was closed", e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
