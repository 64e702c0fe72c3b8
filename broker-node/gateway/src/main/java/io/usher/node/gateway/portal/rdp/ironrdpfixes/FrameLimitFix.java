package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import io.vertx.core.buffer.Buffer;
import java.util.Objects;

/**
 * Defect: IronRDP allows twenty unacknowledged frames (IronRDP issue 447), which delays the echo of a key by seconds on
 * a slow line. Remove when its web client has an option for the limit.
 */
public final class FrameLimitFix {
    /** With two, the host would spend much of each round trip waiting. */
    private static final int UNACKNOWLEDGED_FRAMES = 4;

    private static final int SOURCE_LENGTH = 12;
    private static final int CAPABILITY_HEADER = 4;
    private static final int FRAME_ACKNOWLEDGE = 0x1e;

    private FrameLimitFix() {}

    /** Edits a Confirm Active PDU (MS-RDPBCGR 2.2.1.13.2.1) in place. */
    public static void apply(Buffer pdu) {
        int count = SOURCE_LENGTH + 4 + pdu.getUnsignedShortLE(SOURCE_LENGTH);
        int capability = count + 4;
        for (int left = pdu.getUnsignedShortLE(count); left > 0; left--) {
            int body = capability + CAPABILITY_HEADER;
            int end = capability + pdu.getUnsignedShortLE(capability + 2);
            Objects.checkFromToIndex(body, end, pdu.length());
            if (pdu.getUnsignedShortLE(capability) == FRAME_ACKNOWLEDGE && end - body >= Integer.BYTES) {
                pdu.setIntLE(body, UNACKNOWLEDGED_FRAMES);
            }
            capability = end;
        }
    }
}
