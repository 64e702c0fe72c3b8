package io.usher.node.cli.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.resource.Icon;
import io.usher.node.testing.FuzzTarget;
import java.io.IOException;
import java.util.List;

class ImageKindFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() throws IOException {
        return List.of(ImageKindTest.jpeg(6), ImageKind.ICON.toPng(ImageKindTest.jpeg(1)));
    }

    @Override
    protected boolean accepts(byte[] input) {
        try {
            assertThat(ImageKind.ICON.toPng(input)).hasSizeLessThanOrEqualTo(Icon.MAX_BYTES);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
