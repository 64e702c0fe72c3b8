package io.usher.node.files;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where notifications are posted, and with which headers. Both are often secrets, so that no message repeats any of it.
 *
 * @param address http or https
 * @param headers name and value of each
 */
public record WebhookFile(URI address, List<Header> headers) {

    /** A header of HTTP. */
    public record Header(String name, String value) {

        /** Adds it to a request, or throws {@link IllegalArgumentException}. */
        public void addTo(HttpRequest.Builder request) {
            try {
                request.header(name, value);
            } catch (IllegalArgumentException e) {
                // The message of the JDK's exception quotes the header.
                throw new IllegalArgumentException("a header has a name or value that HTTP does not allow", e);
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }

    public WebhookFile {
        headers = List.copyOf(headers);
    }

    @Override
    public String toString() {
        return "a webhook";
    }

    /**
     * Reads a file whose first line is the address and each further one a header. Empty lines and those that begin with
     * '#' do not count.
     *
     * @throws IOException when it cannot be read
     * @throws IllegalArgumentException when a line is something else; says which, and what was expected
     */
    public static WebhookFile read(Path file) throws IOException {
        List<String> lines = SavedText.read(file).lines().map(String::strip).toList();
        URI address = null;
        List<Header> headers = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            if (address == null) {
                address = address(line, i + 1);
            } else {
                headers.add(header(line, i + 1));
            }
        }
        if (address == null) {
            throw new IllegalArgumentException("expected a URL, found nothing");
        }
        return new WebhookFile(address, headers);
    }

    /** Reads a header from each line that is not blank, or throws {@link IllegalArgumentException}. */
    public static List<Header> parseHeaders(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).isBlank())
                .mapToObj(i -> header(lines.get(i), i + 1))
                .toList();
    }

    private static URI address(String line, int number) {
        try {
            URI address = new URI(line);
            boolean isWeb =
                    "http".equalsIgnoreCase(address.getScheme()) || "https".equalsIgnoreCase(address.getScheme());
            if (isWeb && address.getHost() != null) {
                return address;
            }
        } catch (URISyntaxException e) {
            // The exception quotes the URL, which may be secret; the message below omits it.
        }
        throw new IllegalArgumentException(
                "line " + number + ": expected a URL, such as https://chat.example/hook, found something else");
    }

    private static Header header(String line, int number) {
        int colon = line.indexOf(':');
        if (colon < 1 || line.substring(0, colon).strip().contains(" ")) {
            throw new IllegalArgumentException(
                    "line " + number + ": expected a header, such as 'Authorization: Bearer X', found something else");
        }
        return new Header(
                line.substring(0, colon).strip(), line.substring(colon + 1).strip());
    }

    /**
     * Whether posts are safe from eavesdropping: https, or a server on this machine.
     *
     * @throws IOException when the name of the server cannot be looked up
     */
    public boolean isSafe() throws IOException {
        return !"http".equalsIgnoreCase(address.getScheme())
                || Arrays.stream(InetAddress.getAllByName(address.getHost())).allMatch(InetAddress::isLoopbackAddress);
    }
}
