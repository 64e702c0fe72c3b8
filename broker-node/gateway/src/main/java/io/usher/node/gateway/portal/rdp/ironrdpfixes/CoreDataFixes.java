package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import io.vertx.core.buffer.Buffer;

/** Edits the Client Core Data (MS-RDPBCGR 2.2.1.3.2) in place. */
public final class CoreDataFixes {
    private static final int WIDTH = 8;
    private static final int HEIGHT = 10;
    private static final int KEYBOARD_LAYOUT = 16;
    private static final int HIGH_COLOUR_DEPTH = 140;
    private static final int EARLY_CAPABILITIES = 144;
    private static final int WANTS_32_BIT = 0x0002;
    private static final int SUPPORTS_GRAPHICS_PIPELINE = 0x0100;
    private static final int TILE_SIDE = 64;

    private CoreDataFixes() {}

    /**
     * Defect: IronRDP always sends layout 0, which leaves the choice to the host. Remove when its web client has an
     * option for the layout (IronRDP issue 327).
     */
    public static void setKeyboardLayout(Buffer core, int layout) {
        core.setIntLE(KEYBOARD_LAYOUT, layout);
    }

    /**
     * Defect: IronRDP always asks for 16-bit colour, at which xrdp does not use RemoteFX. Remove when its web client
     * asks for 32 bits, or has an option for the depth.
     */
    public static void request32BitColour(Buffer core) {
        core.setUnsignedShortLE(HIGH_COLOUR_DEPTH, 24)
                .setUnsignedShortLE(EARLY_CAPABILITIES, core.getUnsignedShortLE(EARLY_CAPABILITIES) | WANTS_32_BIT);
    }

    /**
     * Defect: since 0.10.7 xrdp drops the connection at a RemoteFX tile that reaches beyond the screen. The graphics
     * pipeline is not affected. Remove when no supported xrdp does.
     */
    public static void shrinkToWholeTiles(Buffer core) {
        if ((core.getUnsignedShortLE(EARLY_CAPABILITIES) & SUPPORTS_GRAPHICS_PIPELINE) != 0) {
            return;
        }
        for (int side : new int[] {WIDTH, HEIGHT}) {
            core.setUnsignedShortLE(side, core.getUnsignedShortLE(side) / TILE_SIDE * TILE_SIDE);
        }
    }
}
