package io.usher.node.agent.catalog;

import java.awt.image.AreaAveragingScaleFilter;
import java.awt.image.BufferedImage;
import java.awt.image.FilteredImageSource;
import java.awt.image.PixelGrabber;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Scales PNG files down. The JDK decodes them in Java, and needs neither a display nor temporary files for it. */
final class PngScaler {

    private static final int MAX_PIXELS = 4096;

    /** Larger images are subsampled while they are read, which limits the memory that one takes. */
    private static final int DECODED_PIXELS = 512;

    private PngScaler() {}

    /** Returns a PNG that fits into a square, without the metadata of the file. */
    static byte[] scale(Path file, int pixels) throws IOException {
        BufferedImage image = read(file);
        double factor = Math.min(1, (double) pixels / Math.max(image.getWidth(), image.getHeight()));
        int width = (int) Math.max(1, Math.round(image.getWidth() * factor));
        int height = (int) Math.max(1, Math.round(image.getHeight() * factor));
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(png)) {
            ImageIO.write(resized(image, width, height), "png", out);
        }
        return png.toByteArray();
    }

    private static BufferedImage read(Path file) throws IOException {
        ImageReader reader = ImageIO.getImageReadersByFormatName("png").next();
        try (ImageInputStream in = new FileImageInputStream(file.toFile())) {
            reader.setInput(in, /* seekForwardOnly= */ true, /* ignoreMetadata= */ true);
            int size = Math.max(reader.getWidth(0), reader.getHeight(0));
            if (size > MAX_PIXELS) {
                throw new IOException("the image is larger than " + MAX_PIXELS + " pixels");
            }
            int step = Math.max(1, size / DECODED_PIXELS);
            ImageReadParam options = reader.getDefaultReadParam();
            options.setSourceSubsampling(step, step, 0, 0);
            return reader.read(0, options);
        } finally {
            reader.dispose();
        }
    }

    private static BufferedImage resized(BufferedImage image, int width, int height) throws IOException {
        int[] argb = new int[width * height];
        var source = new FilteredImageSource(image.getSource(), new AreaAveragingScaleFilter(width, height));
        try {
            if (!new PixelGrabber(source, 0, 0, width, height, argb, 0, width).grabPixels()) {
                throw new IOException("the image could not be scaled");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while scaling an image", e);
        }
        BufferedImage result = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        result.setRGB(0, 0, width, height, argb, 0, width);
        return result;
    }
}
