package io.usher.it.desktops;

import java.nio.file.Path;

/** A client that opens an .rdp file as Microsoft's clients do at first: it hangs up after the TLS handshake. */
final class FileClient {
    private static final String SCRIPT = """
            import socket, ssl, sys
            settings = dict(line.strip().split(":s:", 1) for line in open(sys.argv[1]) if ":s:" in line)
            host, port = settings["full address"].rsplit(":", 1)
            request = b"\\xe0" + bytes(5) + settings["loadbalanceinfo"].encode() + b"\\r\\n\\1\\0\\x08\\0\\1\\0\\0\\0"
            with socket.create_connection((host, int(port)), timeout=30) as connection:
                connection.sendall(bytes([3, 0, 0, len(request) + 5, len(request)]) + request)
                admitted = connection.recv(19, socket.MSG_WAITALL) != b""
                if admitted:
                    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
                    context.check_hostname = False
                    context.verify_mode = ssl.CERT_NONE
                    context.wrap_socket(connection).close()
            print("admitted" if admitted else "refused")
            """;

    private FileClient() {}

    /** Connects from a machine, and returns whether it got as far as TLS. */
    static boolean isAdmitted(LabMachine machine, Path file) {
        return machine.run("python3", "-c", SCRIPT, file.toString()).contains("admitted");
    }
}
