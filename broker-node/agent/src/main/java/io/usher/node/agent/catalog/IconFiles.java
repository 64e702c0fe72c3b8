package io.usher.node.agent.catalog;

import io.usher.core.model.resource.Icon;
import io.usher.node.files.ImageScaler;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The icons that applications install: in the hicolor theme, in pixmaps, or at an absolute path; else those of other
 * themes.
 */
final class IconFiles {
    /** Width that is sharp on a portal's tile on a high-density screen. */
    private static final int PREFERRED_PIXELS = 128;

    private static final Logger LOG = LoggerFactory.getLogger(IconFiles.class);
    /** A narrower PNG is used only if no SVG can be converted and no large PNG scaled. */
    private static final int SHARP_PIXELS = 64;

    /** Sizes to try until an image is small enough. The last fits even if it cannot be compressed. */
    private static final List<Integer> SCALED_PIXELS = List.of(PREFERRED_PIXELS, 96, SHARP_PIXELS, 48);

    private static final int MAX_FILE_BYTES = 8 << 20;
    private static final int MAX_PIXELS = 1024;
    private static final long PNG_SIGNATURE = 0x89504e470d0a1a0aL;
    private static final int WIDTH_OFFSET = 16;
    private static final int HEIGHT_OFFSET = 20;

    private final Map<String, List<Path>> byName = new HashMap<>();
    private final Optional<SvgConverter> converter;
    private final IconThemes themes;

    /** A PNG that a resource can have as its icon. */
    private static final class Png {
        final byte[] bytes;
        final int width;

        Png(byte[] bytes, int width) {
            this.bytes = bytes;
            this.width = width;
        }

        /** Lowest for the best: scaling down looks better than scaling up. */
        int rank() {
            return width >= PREFERRED_PIXELS ? width : 2 * MAX_PIXELS - width;
        }
    }

    IconFiles(SearchPaths paths) throws IOException {
        converter = SvgConverter.find(paths);
        themes = new IconThemes(paths);
        for (Path data : paths.data()) {
            Directories.files(data.resolve("icons/hicolor"), 3).forEach(this::add);
            Directories.files(data.resolve("pixmaps"), 1).forEach(this::add);
        }
    }

    private void add(Path file) {
        byName.computeIfAbsent(withoutExtension(file.getFileName().toString()), name -> new ArrayList<>())
                .add(file);
    }

    private static String withoutExtension(String name) {
        return name.replaceFirst("\\.(png|svg|svgz|xpm)$", "");
    }

    /** Whether there is a file that promises an icon for this value of the Icon key. Reads no file. */
    boolean has(String icon) {
        return ownFiles(icon).stream().anyMatch(this::isUsable)
                || themes.find(withoutExtension(icon)).anyMatch(this::isUsable);
    }

    private boolean isUsable(Path file) {
        return isSvg(file) ? converter.isPresent() : isPng(file);
    }

    /** Returns the best icon for this value of the Icon key as a PNG. */
    Optional<byte[]> read(String icon) {
        return bestOf(ownFiles(icon))
                .or(() -> bestOf(themes.find(withoutExtension(icon)).toList()));
    }

    private Optional<byte[]> bestOf(List<Path> files) {
        Optional<Png> best = files.stream()
                .filter(IconFiles::isPng)
                .flatMap(file -> readPng(file).stream())
                .min(Comparator.comparingInt(Png::rank));
        return best.filter(png -> png.width >= SHARP_PIXELS)
                .or(() -> files.stream().filter(IconFiles::isSvg).findFirst().flatMap(this::convert))
                .or(() -> files.stream()
                        .filter(file -> isPng(file) && readPng(file).isEmpty())
                        .flatMap(file -> scale(file).stream())
                        .findFirst())
                .or(() -> best)
                .map(png -> png.bytes);
    }

    private Optional<Png> convert(Path svg) {
        return converter.flatMap(program -> program.convert(svg, PREFERRED_PIXELS)
                .flatMap(bytes ->
                        png(bytes).or(() -> program.convert(svg, SHARP_PIXELS).flatMap(IconFiles::png))));
    }

    private static Optional<Png> scale(Path file) {
        try (ImageInputStream in = new FileImageInputStream(file.toFile())) {
            BufferedImage image = ImageScaler.read(in, "png", /* maxSide= */ 4096, /* decodedSide= */ 512);
            for (int pixels : SCALED_PIXELS) {
                Optional<Png> scaled = png(ImageScaler.toPng(image, pixels, pixels));
                if (scaled.isPresent()) {
                    return scaled;
                }
            }
        } catch (IOException e) {
            LOG.info("could not scale icon {}: {}", file, e.getMessage());
        }
        return Optional.empty();
    }

    private List<Path> ownFiles(String icon) {
        if (icon.startsWith("/")) {
            return Files.isRegularFile(Path.of(icon)) ? List.of(Path.of(icon)) : List.of();
        }
        return byName.getOrDefault(withoutExtension(icon), List.of());
    }

    private static boolean isSvg(Path file) {
        return file.toString().endsWith(".svg") || file.toString().endsWith(".svgz");
    }

    private static boolean isPng(Path file) {
        return file.toString().endsWith(".png") && file.toFile().length() <= MAX_FILE_BYTES;
    }

    private static Optional<Png> readPng(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return png(in.readNBytes(Icon.MAX_BYTES + 1));
        } catch (IOException e) {
            LOG.debug("skipped icon {}: {}", file, e.toString());
            return Optional.empty();
        }
    }

    private static Optional<Png> png(byte[] bytes) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        boolean fits = bytes.length >= HEIGHT_OFFSET + Integer.BYTES
                && bytes.length <= Icon.MAX_BYTES
                && header.getLong(0) == PNG_SIGNATURE
                && Integer.compareUnsigned(header.getInt(WIDTH_OFFSET), MAX_PIXELS) <= 0
                && Integer.compareUnsigned(header.getInt(HEIGHT_OFFSET), MAX_PIXELS) <= 0;
        return fits ? Optional.of(new Png(bytes, header.getInt(WIDTH_OFFSET))) : Optional.empty();
    }
}
