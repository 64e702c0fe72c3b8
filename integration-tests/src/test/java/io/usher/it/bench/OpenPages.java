package io.usher.it.bench;

import com.google.common.util.concurrent.Futures;
import io.usher.it.client.PortalClient;
import io.usher.it.traffic.Farm;
import java.io.IOException;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;

/**
 * Sends what 1,000 visible pages send while nobody uses them, at the intervals of their scripts. A tab has no RDP
 * connection here: a heartbeat socket and a call stand for the heartbeats and the sign-in check of its relay.
 */
final class OpenPages {

    static final String HEAD = "brokers %  gateway %";

    private static final int PAGES = 1_000;
    private static final Duration TIME = Duration.ofSeconds(20);

    private static final Duration HEARTBEAT = Duration.ofMillis(500);

    /** How often a page asks while it gets no input. */
    private static final Duration UNUSED = Duration.ofSeconds(45);

    private final LogonSite site;
    private final List<Page> pages = new ArrayList<>();

    private record Page(PortalClient browser, String version, String launch) {}

    private interface Request {
        void send(Page page) throws IOException, InterruptedException;
    }

    /** @param tick requests are sent only at multiples of it */
    private record Habit(Duration interval, Duration tick, Request request) {

        Habit(Duration interval, Request request) {
            this(interval, Duration.ofNanos(1), request);
        }
    }

    OpenPages(LogonSite site, List<PortalClient> browsers) throws IOException, InterruptedException {
        this.site = site;
        for (PortalClient browser : browsers) {
            String launch = browser.post("/api/launch", Map.of("resource", Farm.DESKTOP))
                    .required("launch")
                    .asText();
            String version = browser.tiles().path("version").asText();
            pages.add(new Page(browser, version, launch));
        }
        while (pages.size() < PAGES) {
            pages.add(pages.get(pages.size() - browsers.size()));
        }
    }

    /** Returns the size of the body that answers a refresh of the home page. */
    int bytesOfARefresh() throws IOException, InterruptedException {
        return refresh(pages.getFirst()).length();
    }

    private static String refresh(Page page) throws IOException, InterruptedException {
        return page.browser()
                .post("/api/tiles", Map.of("known", page.version()))
                .toString();
    }

    String none() throws IOException, InterruptedException {
        return measure();
    }

    String homePages() throws IOException, InterruptedException {
        return measure(new Habit(UNUSED, OpenPages::refresh));
    }

    String tabs() throws IOException, InterruptedException {
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            List<Future<?>> heartbeats = new ArrayList<>();
            for (Page page : pages) {
                WebSocket socket = page.browser().heartbeats();
                Runnable beat = () -> socket.sendText("", true).join();
                heartbeats.add(timer.scheduleAtFixedRate(beat, 0, HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS));
            }
            String figures = measure(
                    new Habit(
                            Duration.ofSeconds(10),
                            HEARTBEAT,
                            page -> page.browser().post("/api/visitor", Map.of())),
                    new Habit(
                            UNUSED, page -> page.browser().post("/api/launch-state", Map.of("launch", page.launch()))),
                    new Habit(UNUSED, page -> page.browser().get("/icon.svg")));
            heartbeats.stream().filter(Future::isDone).forEach(Futures::getUnchecked);
            return figures;
        }
    }

    /** Returns percentages of a core. If the machine cannot keep up, they are of the time that was planned. */
    private String measure(Habit... habits) throws IOException, InterruptedException {
        // Browsers keep their connections for longer than the JDK's client does.
        for (Page page : pages) {
            page.browser().get("/icon.svg");
        }
        List<Callable<Void>> all = new ArrayList<>();
        List<Duration> before = site.processorTimes();
        long begin = System.nanoTime();
        for (Habit habit : habits) {
            for (int number = 0; number < pages.size(); number++) {
                all.add(repeated(habit, begin, number));
            }
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(all).forEach(Futures::getUnchecked);
        }
        TimeUnit.NANOSECONDS.sleep(begin + TIME.toNanos() - System.nanoTime());
        List<Duration> after = site.processorTimes();
        IntToDoubleFunction percent =
                part -> 100.0 * after.get(part).minus(before.get(part)).toNanos() / TIME.toNanos();
        return String.format(Locale.ROOT, "%9.0f %10.0f", percent.applyAsDouble(0), percent.applyAsDouble(1));
    }

    /** The pages take turns, evenly spread over the interval. */
    private Callable<Void> repeated(Habit habit, long begin, int number) {
        long interval = habit.interval().toNanos();
        return () -> {
            for (long due = interval * number / pages.size(); due < TIME.toNanos(); due += interval) {
                TimeUnit.NANOSECONDS.sleep(begin + due - due % habit.tick().toNanos() - System.nanoTime());
                habit.request().send(pages.get(number));
            }
            return null;
        };
    }
}
