package io.usher.node.gateway;

import io.usher.node.rdp.ClientAddresses;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Distinguishes users whose names a client has cut to the same nine characters, as Microsoft's clients do. A user whose
 * whole name this is keeps it if a desktop exists under it; otherwise the first client gets it. Any other client that
 * sends the same name meanwhile counts as another user, and its request uses the name with the client's address
 * appended, so that it does not invalidate the ticket of the first. A client that returns from the same address after a
 * while keeps its name. Safe for use by several threads.
 */
final class TruncatedNames {
    private static final int LENGTH = 9;
    /** A connection shorter than this does not count as a working session. */
    private static final Duration STAY = Duration.ofSeconds(10);

    private final Function<String, CompletionStage<Known>> sessions;
    private final Consumer<Runnable> later;
    private final LongSupplier nanos;
    private final Map<String, List<Guest>> guests = new HashMap<>();

    /** What the brokers know about a name. */
    enum Known {
        /** No user has a session under it. */
        NOBODY,
        /**
         * There is a session under it, but no host shows a desktop: the user is still connecting, or has a longer name.
         */
        SOMEBODY,
        /** A host shows a desktop of a user with exactly this name. */
        DESKTOP
    }

    /**
     * Creates an empty registry.
     *
     * @param sessions asks brokers about a name; never fails
     * @param later runs a task when a seat that was not taken is free again
     * @param nanos monotonic clock
     */
    TruncatedNames(Function<String, CompletionStage<Known>> sessions, Consumer<Runnable> later, LongSupplier nanos) {
        this.sessions = sessions;
        this.later = later;
        this.nanos = nanos;
    }

    /** Whether a name, as it was sent, may be the beginning of a longer one. */
    static boolean mayBeCut(String sent) {
        return sent.length() == LENGTH;
    }

    /** Returns the name for a client's request. Its result has to be reported to the returned guest. */
    CompletionStage<Guest> guest(String user, InetAddress client) {
        return sessions.apply(user).thenCompose(known -> guest(user, client, known));
    }

    private synchronized CompletionStage<Guest> guest(String user, InetAddress client, Known known) {
        if (known == Known.DESKTOP) {
            return CompletableFuture.completedFuture(new Guest(user, user, client));
        }
        List<Guest> all = guests.getOrDefault(user, List.of());
        Optional<Guest> back = all.stream().filter(guest -> guest.mayBe(client)).findFirst();
        if (back.isPresent()) {
            back.get().begin();
            return CompletableFuture.completedFuture(back.get());
        }
        Optional<Guest> first =
                all.stream().filter(guest -> guest.name.equals(user)).findFirst();
        if (first.isPresent()) {
            // A refusal applies to the other users of the name as well, since it may come from a rule about the name.
            return first.get()
                    .granted
                    .thenApply(isGranted -> isGranted ? another(user, client) : new Guest(user, user, client));
        }
        return CompletableFuture.completedFuture(
                known == Known.NOBODY ? added(new Guest(user, user, client)) : another(user, client));
    }

    private synchronized Guest another(String user, InetAddress client) {
        List<Guest> all = guests.getOrDefault(user, List.of());
        String name = user + "~" + ClientAddresses.text(client);
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number == 1 ? name : name + "~" + number)
                .filter(free -> all.stream().noneMatch(guest -> guest.name.equals(free)))
                .findFirst()
                .map(free -> added(new Guest(user, free, client)))
                .orElseThrow();
    }

    private Guest added(Guest guest) {
        guests.computeIfAbsent(guest.user, unseen -> new ArrayList<>()).add(guest);
        return guest;
    }

    private synchronized void forget(Guest guest, int visit) {
        if (guest.visits == visit) {
            guests.computeIfPresent(guest.user, (user, all) -> {
                all.remove(guest);
                return all.isEmpty() ? null : all;
            });
        }
    }

    /** A client that sent a name that may be cut. */
    final class Guest {
        private final String user;
        private final String name;
        private final String network;
        private final CompletableFuture<Boolean> granted = new CompletableFuture<>();
        private long since = nanos.getAsLong();
        private boolean isOver;
        private boolean hasStayed;
        private int visits = 1;

        private Guest(String user, String name, InetAddress client) {
            this.user = user;
            this.name = name;
            this.network = ClientAddresses.network(client);
        }

        /** Returns the name for the request. */
        String name() {
            return name;
        }

        private boolean mayBe(InetAddress client) {
            return isOver && hasStayed && network.equals(ClientAddresses.network(client));
        }

        private void begin() {
            isOver = false;
            since = nanos.getAsLong();
            visits++;
        }

        /** Called with the brokers' answer. */
        void answered(boolean isGranted) {
            if (!isGranted) {
                forget(this, visits());
            }
            granted.complete(isGranted);
        }

        /** Called when the connection has ended. */
        void left(boolean wasAnswered) {
            int visit;
            synchronized (TruncatedNames.this) {
                isOver = true;
                hasStayed = wasAnswered && nanos.getAsLong() - since >= STAY.toNanos();
                visit = visits;
            }
            later.accept(() -> forget(this, visit));
        }

        private int visits() {
            synchronized (TruncatedNames.this) {
                return visits;
            }
        }
    }
}
