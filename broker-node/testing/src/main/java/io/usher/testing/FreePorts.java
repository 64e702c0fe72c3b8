package io.usher.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Allocates free ports for tests and their tools, which must know the port of a broker before it listens. A port that
 * the kernel picks (port 0) can be taken by any outgoing connection as soon as it is closed. These ports lie below the
 * kernel's range for that, and each JVM reserves blocks of them for itself. Thread-safe.
 */
public final class FreePorts {

    private static final int FIRST = 20_000;
    private static final int BLOCK = 100;
    private static final int BLOCKS = 120;

    /** After so many blocks a JVM begins again with its first one, whose ports have long been given up. */
    private static final int MAX_BLOCKS = 6;

    private static final FreePorts OF_THIS_JVM = new FreePorts();

    /** The first port of each block stays bound as long as this JVM lives. */
    private final List<ServerSocket> claims = new ArrayList<>();

    private int current;
    private int next;
    private int end;

    private FreePorts() {}

    /** Returns the first of some free ports in a row. At most 99. */
    public static int next(int count) {
        return OF_THIS_JVM.allocate(count);
    }

    private synchronized int allocate(int count) {
        for (int attempt = 0; attempt < BLOCK * MAX_BLOCKS; attempt++) {
            if (next + count > end) {
                beginBlock();
            }
            int first = next;
            next += count;
            if (IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException("found no " + count + " free ports in a row from " + FIRST + " on");
    }

    private void beginBlock() {
        if (claims.size() < MAX_BLOCKS) {
            claims.add(claim());
            current = claims.size() - 1;
        } else {
            current = (current + 1) % MAX_BLOCKS;
        }
        next = claims.get(current).getLocalPort() + 1;
        end = next + BLOCK - 1;
    }

    /** Begins at a random block, since most other JVMs start at the same time. */
    private static ServerSocket claim() {
        int some = ThreadLocalRandom.current().nextInt(BLOCKS);
        return IntStream.range(0, BLOCKS)
                .mapToObj(i -> bind(FIRST + BLOCK * ((some + i) % BLOCKS)))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("found no free ports from " + FIRST + " on"));
    }

    private static boolean isFree(int port) {
        Optional<ServerSocket> probe = bind(port);
        probe.ifPresent(FreePorts::close);
        return probe.isPresent();
    }

    /** On every address, since a proxy may use the same port on another address than the broker. */
    private static Optional<ServerSocket> bind(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release port " + socket.getLocalPort(), e);
        }
    }
}
