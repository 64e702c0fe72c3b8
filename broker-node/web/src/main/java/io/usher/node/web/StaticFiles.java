package io.usher.node.web;

import com.google.common.base.Suppliers;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.MimeMapping;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Serves a folder of the class path. Each file is compressed once: the RDP client has 5 MB, and a whole office asks for
 * it in the morning. The files must hold no secret, since they are served without authentication. Thread-safe.
 *
 * <p>A page may name a file as {@code v/VERSION/name}. It is sent with a hash of this release in place of VERSION, and
 * browsers keep such a file without asking again.
 */
public final class StaticFiles {
    /** Matches no path that leaves the folder, and no class file. */
    private static final Pattern PATH = Pattern.compile("/([a-z]+/)?[a-z-]+\\.(html|css|js|json|svg|txt|wasm)");

    private static final Pattern VERSIONED = Pattern.compile("^/v/[0-9a-f]{16}(?=/.+\\.(?!html)\\w+$)");

    /** A browser that does not read holds no more than this. */
    private static final int CHUNK_BYTES = 32 << 10;

    private final String folder;

    /** The files of libraries: where the class path has each, by the path under which it is served. */
    private final Map<String, String> libraries;

    private final Supplier<String> version = Suppliers.memoize(this::hashOfRelease);
    private final Map<String, Content> contents = new ConcurrentHashMap<>();

    /**
     * A file in memory.
     *
     * @param type its media type
     * @param version the path below which it never changes
     */
    public record Content(String type, Buffer plain, Buffer compressed, String etag, String version) {}

    /**
     * Reads no file yet.
     *
     * @param folder in the class path; begins with a slash and ends without one
     */
    public StaticFiles(String folder) {
        this(folder, Map.of());
    }

    private StaticFiles(String folder, Map<String, String> libraries) {
        this.folder = folder;
        this.libraries = libraries;
    }

    /** Returns the files of the administrators' console, whose scripts make calls like any other client. */
    public static StaticFiles console() {
        String uplot = webJar("uplot");
        return new StaticFiles(
                "/io/usher/node/web/console",
                Map.of(
                        "/uplot/uplot.js", uplot + "/dist/uPlot.esm.js",
                        "/uplot/uplot.css", uplot + "/dist/uPlot.min.css",
                        "/uplot/license.txt", uplot + "/LICENSE"));
    }

    /** Returns the folder of an npm package's WebJar, which is named after the version that the build chose. */
    private static String webJar(String name) {
        URL file =
                Resources.getResource(StaticFiles.class, "/META-INF/maven/org.webjars.npm/" + name + "/pom.properties");
        try (InputStream in = file.openStream()) {
            Properties properties = new Properties();
            properties.load(in);
            return "/META-INF/resources/webjars/" + name + "/" + properties.getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /**
     * Finds a file, which a worker thread reads the first time. The result is empty if there is none.
     *
     * @param requested unchecked path within the folder, without a query
     */
    public Future<Optional<Content>> find(Vertx vertx, String requested) {
        String path = requested.equals("/")
                ? "/index.html"
                : VERSIONED.matcher(requested).replaceFirst("");
        Content known = contents.get(path);
        if (known != null) {
            // Not by way of the worker threads, which may all wait for a directory that is down.
            return Future.succeededFuture(Optional.of(known));
        }
        URL file = PATH.matcher(path).matches()
                ? StaticFiles.class.getResource(libraries.getOrDefault(path, folder + path))
                : null;
        if (file == null) {
            return Future.succeededFuture(Optional.empty());
        }
        return vertx.executeBlocking(
                () -> Optional.of(contents.computeIfAbsent(path, absent -> read(file, type(path)))), false);
    }

    private static String type(String path) {
        if (path.endsWith(".wasm")) {
            return "application/wasm";
        }
        return MimeMapping.mimeTypeForFilename(path) + (path.endsWith(".svg") ? "" : "; charset=utf-8");
    }

    /** All gateways of a release have the same jar. Files in a folder, as in a test, may change with each start. */
    private String hashOfRelease() {
        try {
            URLConnection page =
                    StaticFiles.class.getResource(folder + "/index.html").openConnection();
            HashCode hash = page instanceof JarURLConnection jar
                    ? Resources.asByteSource(jar.getJarFileURL()).hash(Hashing.farmHashFingerprint64())
                    : HashCode.fromLong(System.nanoTime());
            return "v/" + hash + "/";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the jar of " + folder, e);
        }
    }

    private Content read(URL file, String type) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (InputStream in = file.openStream()) {
            byte[] plain = in.readAllBytes();
            if (type.startsWith("text/html")) {
                plain = new String(plain, StandardCharsets.UTF_8)
                        .replace("v/VERSION/", version.get())
                        .getBytes(StandardCharsets.UTF_8);
            }
            try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
                out.write(plain);
            }
            String etag = "W/\"" + Hashing.murmur3_128().hashBytes(plain) + "\"";
            return new Content(
                    type, Buffer.buffer(plain), Buffer.buffer(compressed.toByteArray()), etag, "/" + version.get());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** Sends a file so that the browser may cache it, compressed if the browser accepts that. */
    public static void sendCacheable(RoutingContext context, Content content) {
        // During an upgrade a page of another release may ask, and must not keep this file for good.
        boolean isFinal = context.normalizedPath().startsWith(content.version());
        HttpServerResponse response = context.response()
                .putHeader("cache-control", isFinal ? "max-age=31536000, immutable" : "no-cache")
                .putHeader("vary", "accept-encoding")
                .putHeader("etag", content.etag());
        if (content.etag().equals(context.request().getHeader("if-none-match"))) {
            response.setStatusCode(304).end();
            return;
        }
        boolean takesGzip = context.request().headers().getAll("accept-encoding").stream()
                .flatMap(header -> Arrays.stream(header.split(",", -1)))
                .anyMatch(encoding -> encoding.strip().equals("gzip"));
        Buffer body = takesGzip ? content.compressed() : content.plain();
        if (takesGzip) {
            response.putHeader("content-encoding", "gzip");
        }
        response.putHeader("content-type", content.type()).putHeader("content-length", Integer.toString(body.length()));
        send(response, body, 0);
    }

    private static void send(HttpServerResponse response, Buffer body, int from) {
        for (int start = from; !response.closed(); start += CHUNK_BYTES) {
            if (body.length() - start <= CHUNK_BYTES) {
                response.end(body.slice(start, body.length()));
                return;
            }
            int end = start + CHUNK_BYTES;
            response.write(body.slice(start, end));
            if (response.writeQueueFull()) {
                response.drainHandler(drained -> send(response.drainHandler(null), body, end));
                return;
            }
        }
    }
}
