package io.usher.node.cli.image;

import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.output.IconText;
import io.usher.node.files.ImageScaler;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** What an image is for, with the brokers' limit on its size. The console's image.js has the same numbers. */
public enum ImageKind {
    ICON(16 << 10, 128, 128),
    LOGO(64 << 10, 640, 160);

    private static final int MAX_FILE_MEBIBYTES = 32;
    private static final int MAX_SIDE = 16_384;
    private static final int DECODED_SIDE = 1_280;

    private final int maxBytes;
    private final int width;
    private final int height;

    ImageKind(int maxBytes, int width, int height) {
        this.maxBytes = maxBytes;
        this.width = width;
        this.height = height;
    }

    /**
     * Reads a PNG or JPEG file into a data URL. A PNG within the limit stays as it is.
     *
     * @throws IllegalArgumentException with the cause, if the file cannot be used
     */
    public String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return IconText.of(toPng(in.readNBytes((MAX_FILE_MEBIBYTES << 20) + 1)));
        } catch (FileSystemException e) {
            throw new IllegalArgumentException(FileFailureText.of(e), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    byte[] toPng(byte[] file) throws IOException {
        if (file.length > MAX_FILE_MEBIBYTES << 20) {
            throw new IOException("the file is larger than " + MAX_FILE_MEBIBYTES + " MiB; save a smaller copy");
        }
        String format = format(new String(file, StandardCharsets.ISO_8859_1));
        try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
            BufferedImage image = ImageScaler.read(in, format, MAX_SIDE, DECODED_SIDE);
            if (format.equals("jpeg")) {
                return shrink(ExifOrientation.upright(image, file));
            }
            return file.length <= maxBytes ? file : shrink(image);
        }
    }

    /** A photograph compresses badly, and so gets fewer pixels than a drawing. */
    private byte[] shrink(BufferedImage image) throws IOException {
        for (int eighths = 8; ; eighths--) {
            byte[] png = ImageScaler.toPng(image, width * eighths / 8, height * eighths / 8);
            if (png.length <= maxBytes) {
                return png;
            }
        }
    }

    /** By the content, since downloads often have the wrong extension. */
    private static String format(String bytes) throws IOException {
        if (bytes.startsWith("\u0089PNG")) {
            if (!bytes.contains("IEND")) {
                throw new IOException("the PNG is incomplete, as after an interrupted download; save it again");
            }
            return "png";
        }
        if (bytes.startsWith("\u00ff\u00d8")) {
            return "jpeg";
        }
        throw new IOException("expected a PNG or JPEG image, found " + otherFormat(bytes) + "; export it as PNG");
    }

    private static String otherFormat(String bytes) {
        if (bytes.startsWith("WEBP", 8)) {
            return "WebP";
        } else if (bytes.startsWith("ftyp", 4)) {
            return "HEIC or AVIF";
        } else if (bytes.contains("<svg")) {
            return "SVG";
        }
        return bytes.isEmpty() ? "an empty file" : "another format";
    }
}
