package io.usher.node.portal;

import com.google.common.hash.Hashing;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.MimeMapping;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Serves a folder of the class path. Each file is compressed once: the RDP client has 6 MB, and a whole office asks for
 * it in the morning. Thread-safe.
 */
final class StaticFiles implements Handler<RoutingContext> {
    /** Matches no path that leaves the folder, and no class file. */
    private static final Pattern NAME = Pattern.compile("([a-z]+/)?[a-z-]+\\.(html|css|js|json|svg|txt)");

    /** A browser that does not read holds no more than this. */
    private static final int CHUNK_BYTES = 32 << 10;

    private final String path;
    private final String folder;
    private final Map<String, Content> contents = new ConcurrentHashMap<>();

    private record Content(Buffer plain, Buffer compressed, String etag) {}

    /**
     * Creates a handler.
     *
     * @param path under which the files are served; ends with a slash
     * @param folder in the class path; ends with a slash
     */
    StaticFiles(String path, String folder) {
        this.path = path;
        this.folder = folder;
    }

    @Override
    public void handle(RoutingContext context) {
        String asked = context.normalizedPath().substring(path.length());
        String name = asked.isEmpty() ? "index.html" : asked;
        Content known = contents.get(name);
        if (known != null) {
            // Not by way of the worker threads, which may all wait for a directory that is down.
            answer(context, name, known);
            return;
        }
        URL file = NAME.matcher(name).matches() ? StaticFiles.class.getResource(folder + name) : null;
        if (file == null) {
            throw new PortalException(404, "not_found", "there is no such page; the portal begins at /");
        }
        context.vertx()
                .executeBlocking(() -> contents.computeIfAbsent(name, absent -> read(file)), false)
                .onSuccess(content -> answer(context, name, content))
                .onFailure(context::fail);
    }

    private static Content read(URL file) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (InputStream in = file.openStream()) {
            byte[] plain = in.readAllBytes();
            try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
                out.write(plain);
            }
            String etag = "W/\"" + Hashing.murmur3_128().hashBytes(plain) + "\"";
            return new Content(Buffer.buffer(plain), Buffer.buffer(compressed.toByteArray()), etag);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static void answer(RoutingContext context, String name, Content content) {
        HttpServerResponse response = context.response()
                .putHeader("cache-control", "no-cache")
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
        response.putHeader("content-type", MimeMapping.mimeTypeForFilename(name) + "; charset=utf-8")
                .putHeader("content-length", Integer.toString(body.length()));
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
