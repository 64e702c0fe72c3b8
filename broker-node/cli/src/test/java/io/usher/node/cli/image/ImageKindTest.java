package io.usher.node.cli.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.resource.Icon;
import io.usher.node.cli.output.IconText;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Images as cameras and designers save them. */
class ImageKindTest {

    static byte[] encoded(BufferedImage image, String format) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        assertThat(ImageIO.write(image, format, file)).isTrue();
        return file.toByteArray();
    }

    /** 16 by 8 pixels, black except for the first one. */
    static byte[] jpeg(int orientation) throws IOException {
        BufferedImage image = new BufferedImage(16, 8, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 0xffffff);
        byte[] plain = encoded(image, "jpeg");
        String exif = "ffd8ffe1002245786966000049492a0008000000010012010300010000000" + orientation + "00000000000000";
        return Bytes.concat(HexFormat.of().parseHex(exif), Arrays.copyOfRange(plain, 2, plain.length));
    }

    private static byte[] noise(String format) throws IOException {
        BufferedImage image = new BufferedImage(400, 200, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 400, 200, new Random(1).ints(80_000).toArray(), 0, 400);
        return encoded(image, format);
    }

    private static BufferedImage decoded(byte[] png) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(png));
    }

    @ParameterizedTest
    @ValueSource(strings = {"png", "jpeg"})
    void scalesToWhatBrokersAccept(String format) throws IOException {
        byte[] logo = ImageKind.LOGO.toPng(noise(format));

        Branding.requireLogo(IconText.of(logo));
        assertThat(ImageKind.ICON.toPng(noise(format))).hasSizeLessThanOrEqualTo(Icon.MAX_BYTES);
        assertThat(decoded(logo).getWidth())
                .isGreaterThan(128)
                .isEqualTo(2 * decoded(logo).getHeight());
        assertThat(ImageKind.LOGO.toPng(logo)).isSameAs(logo);
    }

    @ParameterizedTest
    @CsvSource({"1,16,0,0", "2,16,15,0", "3,16,15,7", "4,16,0,7", "5,8,0,0", "6,8,7,0", "7,8,7,15", "8,8,0,15"})
    void turnsAPhotographUpright(int orientation, int width, int x, int y) throws IOException {
        BufferedImage shown = decoded(ImageKind.LOGO.toPng(jpeg(orientation)));

        assertThat(shown.getWidth()).isEqualTo(width);
        assertThat(shown.getRGB(x, y) & 0xff).isGreaterThan(128);
    }

    @Test
    void keepsTheBrightnessOfGray() throws IOException {
        BufferedImage gray = new BufferedImage(1, 1, BufferedImage.TYPE_BYTE_GRAY);
        gray.getRaster().setSample(0, 0, 0, 0x80);

        assertThat(decoded(ImageKind.LOGO.toPng(encoded(gray, "jpeg"))).getRGB(0, 0))
                .isEqualTo(0xff808080);
    }

    @Test
    void namesTheCauseOfARefusal() throws IOException {
        assertRefused(Arrays.copyOf(noise("jpeg"), 9_000), "incomplete");
        assertRefused(Arrays.copyOf(noise("png"), 9_000), "incomplete");
        assertRefused(ByteBuffer.wrap(noise("png")).putInt(41, -1).array(), "damaged");
        assertRefused(
                ByteBuffer.wrap(noise("png"))
                        .putInt(16, 9_000)
                        .putInt(20, 9_000)
                        .array(),
                "9000 by 9000");
        assertRefused(new byte[0], "an empty file");
    }

    private static void assertRefused(byte[] file, String cause) {
        assertThatThrownBy(() -> ImageKind.LOGO.toPng(file)).hasMessageContaining(cause);
    }
}
