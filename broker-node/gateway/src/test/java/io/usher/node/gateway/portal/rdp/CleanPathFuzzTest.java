package io.usher.node.gateway.portal.rdp;

import io.usher.node.testing.FuzzTarget;
import java.io.IOException;
import java.util.List;

/** The first message on a desktop's WebSocket. */
class CleanPathFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() throws IOException {
        return List.of(BrowserBytes.request("a sealed launch"));
    }

    @Override
    protected boolean accepts(byte[] input) {
        try {
            return !CleanPath.token(input).isEmpty();
        } catch (RelayException refused) {
            return false;
        }
    }
}
