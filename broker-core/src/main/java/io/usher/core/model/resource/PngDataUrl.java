package io.usher.core.model.resource;

import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/** Checks PNG images that are stored as data URLs. */
public final class PngDataUrl {

    public static final String PREFIX = "data:image/png;base64,";

    private static final byte[] SIGNATURE = HexFormat.of().parseHex("89504e470d0a1a0a");

    private PngDataUrl() {}

    /**
     * Throws unless the text is the data URL of a PNG within the size limit.
     *
     * @param enough the dimensions to recommend for an image that is too large
     */
    public static void require(String url, int maxBytes, String enough) {
        byte[] picture = url.startsWith(PREFIX) ? decoded(url) : new byte[0];
        if (picture.length > maxBytes) {
            throw new IllegalArgumentException("must have at most " + maxBytes + " bytes, found " + picture.length
                    + "; " + enough + " pixels are enough");
        }
        if (!Arrays.equals(SIGNATURE, Arrays.copyOf(picture, SIGNATURE.length))) {
            throw new IllegalArgumentException("must be a PNG image");
        }
    }

    private static byte[] decoded(String url) {
        try {
            return Base64.getDecoder().decode(url.substring(PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("must have base64 after " + PREFIX + " found other characters", e);
        }
    }
}
