package io.usher.node.cli.image;

import java.awt.image.BufferedImage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Set;

/** Applies the Exif orientation of a JPEG, which browsers obey and the JDK ignores. */
final class ExifOrientation {
    private static final short APP1 = (short) 0xffe1;
    private static final short START_OF_SCAN = (short) 0xffda;
    private static final int EXIF = 0x45786966;
    /** After marker, length and identifier of the segment. */
    private static final int TIFF_OFFSET = 10;

    private static final short ORIENTATION_TAG = 0x112;
    private static final int ENTRY_BYTES = 12;
    private static final int UPRIGHT = 1;

    private ExifOrientation() {}

    static BufferedImage upright(BufferedImage stored, byte[] jpeg) {
        int orientation = of(ByteBuffer.wrap(jpeg));
        boolean swapsAxes = Set.of(5, 6, 7, 8).contains(orientation);
        boolean flipsX = Set.of(2, 3, 6, 7).contains(orientation);
        boolean flipsY = Set.of(3, 4, 7, 8).contains(orientation);
        int width = swapsAxes ? stored.getHeight() : stored.getWidth();
        int height = swapsAxes ? stored.getWidth() : stored.getHeight();
        BufferedImage shown = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                int color = stored.getRGB(swapsAxes ? y : x, swapsAxes ? x : y);
                shown.setRGB(flipsX ? width - 1 - x : x, flipsY ? height - 1 - y : y, color);
            }
        }
        return shown;
    }

    private static int of(ByteBuffer jpeg) {
        try {
            for (int at = 2; jpeg.getShort(at) != START_OF_SCAN; at += 2 + jpeg.getChar(at + 2)) {
                if (jpeg.getShort(at) == APP1 && jpeg.getInt(at + 4) == EXIF) {
                    return inTiff(jpeg.slice(at + TIFF_OFFSET, 2 + jpeg.getChar(at + 2) - TIFF_OFFSET));
                }
            }
            return UPRIGHT;
        } catch (IndexOutOfBoundsException e) {
            // Browsers show an image with damaged metadata as it is stored.
            return UPRIGHT;
        }
    }

    private static int inTiff(ByteBuffer tiff) {
        tiff.order(tiff.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        int directory = tiff.getInt(4);
        for (int i = 0; i < tiff.getChar(directory); i++) {
            int entry = directory + 2 + i * ENTRY_BYTES;
            if (tiff.getShort(entry) == ORIENTATION_TAG) {
                return tiff.getShort(entry + 8);
            }
        }
        return UPRIGHT;
    }
}
