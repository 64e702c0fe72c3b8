package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;

/** Tells the messages that a client needs for its printer from the rest of device redirection (MS-RDPEFS). */
final class PrinterMessages {
    private static final int RDPDR_CORE = 0x4472;
    private static final int ANNOUNCE_REPLY = 0x4343;
    private static final int CLIENT_NAME = 0x434e;
    private static final int CAPABILITIES = 0x4350;
    private static final int DEVICE_LIST = 0x4441;
    private static final int IO_COMPLETION = 0x4943;

    private static final int DEVICE_COUNT = 4;
    private static final int DEVICE_TYPE = 8;
    private static final int DEVICE_DATA_LENGTH = 24;
    private static final int DEVICE_DATA = 28;
    private static final int PRINTER = 4;

    /** Room for a file id or a count of written bytes, but not for the content of a file. */
    private static final int MAX_COMPLETION = 21;

    private PrinterMessages() {}

    /**
     * Whether a whole message may pass. The handshake always may, since it gives the host no device.
     *
     * @param mayPrint whether the host may get a printer
     */
    static boolean allows(Buffer message, boolean mayPrint) {
        if (message.getUnsignedShortLE(0) != RDPDR_CORE) {
            return false;
        }
        return switch (message.getUnsignedShortLE(2)) {
            case ANNOUNCE_REPLY, CLIENT_NAME, CAPABILITIES -> true;
            case DEVICE_LIST -> mayPrint && isOnePrinter(message);
            case IO_COMPLETION -> mayPrint && message.length() <= MAX_COMPLETION;
            default -> false;
        };
    }

    private static boolean isOnePrinter(Buffer list) {
        return list.length() >= DEVICE_DATA
                && list.getIntLE(DEVICE_COUNT) == 1
                && list.getIntLE(DEVICE_TYPE) == PRINTER
                && list.getIntLE(DEVICE_DATA_LENGTH) == list.length() - DEVICE_DATA;
    }
}
