package io.usher.node.files;

import io.usher.node.testing.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The value of webhook.headers. */
class WebhookHeadersFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return List.of("Authorization: Bearer X\r\n\nX-Team: a:b\n".getBytes(StandardCharsets.UTF_8));
    }

    @Override
    protected boolean accepts(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            return !WebhookFile.parseHeaders(text).isEmpty();
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }
}
