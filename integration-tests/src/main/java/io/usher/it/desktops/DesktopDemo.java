package io.usher.it.desktops;

import io.usher.it.cluster.Installation;
import io.usher.it.cluster.TestCluster;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the story of real desktops and prints its steps. Arguments: the source tree, a folder for the brokers and the
 * picture, and whether to stay for a visitor until Enter is pressed. Exit status 0 if all checks passed.
 */
public final class DesktopDemo {
    private DesktopDemo() {}

    /** Runs the demo. */
    @SuppressWarnings("SystemOut")
    public static void main(String[] arguments) throws Exception {
        Path sourceTree = Path.of(arguments[0]);
        Path folder = Files.createDirectories(Path.of(arguments[1]));
        long start = System.nanoTime();
        List<LabUser> users = List.of(LabUser.of("alice", 1), LabUser.of("bob", 2));
        Path brokers = Files.createTempDirectory(folder, "brokers-");
        try (TestCluster cluster = DesktopStory.clusterWithLongTimeouts().startIn(brokers);
                DesktopLab lab = DesktopLab.start(sourceTree, users)) {
            DesktopStory story =
                    new DesktopStory(cluster, lab, Installation.ofThisBuild(), users, step -> print(start, step));
            story.tell(folder.resolve("desktops.png"), brokers.resolve("logs"));
            try (DesktopPortals portals = new DesktopPortals(story.site(), brokers)) {
                String address = story.openPortal(portals);
                signIn(address, users.get(0));
                print(start, "alice signs in at the portal with her password of the hosts");
                print(start, "all checks passed");
                invite(address, users.get(0), Boolean.parseBoolean(arguments[2]));
            }
        } catch (RuntimeException e) {
            print(start, "FAILED: " + e.getMessage());
            print(start, "the logs of brokers, hosts and clients are in " + brokers);
            throw e;
        }
    }

    private static void signIn(String address, LabUser user) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + "api/sign-in"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("origin", address.substring(0, address.length() - 1))
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"user\": \"%s\", \"password\": \"%s\"}".formatted(user.name(), user.password())))
                .build();
        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IllegalStateException(user + " should be signed in at the portal, found " + answer.body());
        }
    }

    @SuppressWarnings("SystemOut")
    private static void invite(String address, LabUser user, boolean stays) throws IOException {
        System.out.printf("%n  open      %s%n  user      %s%n  password  %s%n%n", address, user, user.password());
        if (!stays) {
            System.out.println("The site ends now. With --stay it waits for you.");
            return;
        }
        System.out.println("Press Enter to end the site.");
        var _ = System.in.read();
    }

    private static void print(long start, String step) {
        long millis = (System.nanoTime() - start) / 1_000_000;
        System.out.printf("%3d.%01d s  %s%n", millis / 1000, millis % 1000 / 100, step);
    }
}
