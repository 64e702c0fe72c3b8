package io.usher.node.files;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.image.AreaAveragingScaleFilter;
import java.awt.image.BufferedImage;
import java.awt.image.FilteredImageSource;
import java.awt.image.PixelGrabber;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.imageio.IIOException;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Scales images down. It uses no part of the JDK that needs a display, fonts or temporary files. */
public final class ImageScaler {

    /** A progressive JPEG takes up to six bytes for each pixel, even if it is subsampled. */
    private static final int MAX_MEGAPIXELS = 64;

    static {
        // With DISPLAY set, the JDK would look for a library that a headless JRE lacks.
        System.setProperty("java.awt.headless", "true");
    }

    private ImageScaler() {}

    /**
     * Decodes an image.
     *
     * @param format png or jpeg
     * @param maxSide wider or higher images are refused before they are decoded
     * @param decodedSide larger images are subsampled to less than twice this, which limits the memory that one takes
     */
    public static BufferedImage read(ImageInputStream in, String format, int maxSide, int decodedSide)
            throws IOException {
        ImageReader reader = ImageIO.getImageReadersByFormatName(format).next();
        // The decoder only warns, and paints the missing part of a JPEG gray.
        AtomicBoolean isTruncated = new AtomicBoolean();
        reader.addIIOReadWarningListener(
                (source, warning) -> isTruncated.compareAndSet(false, warning.matches("(?i).*premature end.*")));
        try {
            reader.setInput(in, /* seekForwardOnly= */ true, /* ignoreMetadata= */ true);
            int width = reader.getWidth(0);
            int height = reader.getHeight(0);
            if (Math.max(width, height) > maxSide || (long) width * height > MAX_MEGAPIXELS * 1_000_000L) {
                throw new IOException("the image has " + width + " by " + height + " pixels, and the limits are "
                        + maxSide + " on a side and " + MAX_MEGAPIXELS + " megapixels; save a smaller copy");
            }
            int step = Math.max(1, Math.max(width, height) / decodedSide);
            ImageReadParam options = reader.getDefaultReadParam();
            options.setSourceSubsampling(step, step, 0, 0);
            BufferedImage image = reader.read(0, options);
            if (isTruncated.get()) {
                throw new IOException("the image is incomplete, as after an interrupted download; save it again");
            }
            return inSrgb(image);
        } catch (IIOException | EOFException | RuntimeException e) {
            throw new IOException("the image is damaged or unsupported (" + e.getMessage() + "); save it again", e);
        } finally {
            reader.dispose();
        }
    }

    /** The JDK takes gray, and CMYK without a profile, for linear light, and would wash the image out. */
    private static BufferedImage inSrgb(BufferedImage image) {
        ColorSpace space = image.getColorModel().getColorSpace();
        boolean isGray = space.getType() == ColorSpace.TYPE_GRAY;
        if (!isGray && (space.getType() != ColorSpace.TYPE_CMYK || space instanceof ICC_ColorSpace)) {
            return image;
        }
        int white = (1 << image.getColorModel().getComponentSize(0)) - 1;
        int[] samples = new int[4];
        BufferedImage result = new BufferedImage(image.getWidth(), image.getHeight(), BufferedImage.TYPE_INT_ARGB);
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < image.getWidth(); x++) {
                image.getRaster().getPixel(x, y, samples);
                int argb = isGray ? image.getRGB(x, y) >>> 24 : 255;
                for (int band = 0; band < 3; band++) {
                    int level = isGray ? samples[0] * 255 / white : (255 - samples[band]) * (255 - samples[3]) / 255;
                    argb = (argb << 8) | level;
                }
                result.setRGB(x, y, argb);
            }
        }
        return result;
    }

    /** Returns a PNG that fits into a rectangle, without metadata. */
    public static byte[] toPng(BufferedImage image, int maxWidth, int maxHeight) throws IOException {
        double factor =
                Math.min(1, Math.min((double) maxWidth / image.getWidth(), (double) maxHeight / image.getHeight()));
        int width = (int) Math.max(1, Math.round(image.getWidth() * factor));
        int height = (int) Math.max(1, Math.round(image.getHeight() * factor));
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(png)) {
            ImageIO.write(resized(image, width, height), "png", out);
        }
        return png.toByteArray();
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
