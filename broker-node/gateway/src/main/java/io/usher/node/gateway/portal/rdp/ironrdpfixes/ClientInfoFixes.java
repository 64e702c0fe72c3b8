package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import com.google.common.base.Splitter;
import io.vertx.core.buffer.Buffer;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.Objects;

/** Corrects the flags of the Client Info, and its Extended Info Packet (MS-RDPBCGR 2.2.1.11.1.1.1). */
public final class ClientInfoFixes {
    private static final int INFO_NOAUDIOPLAYBACK = 0x80000;
    private static final int INFO_AUDIOCAPTURE = 0x200000;
    private static final int AF_INET = 0x02;
    private static final int AF_INET6 = 0x17;

    private ClientInfoFixes() {}

    /**
     * Defect: IronRDP forbids sound because it neither plays nor records, but the page does. xrdp ignores the flags.
     * The filter of dynamic channels decides about the microphone. Remove when the web client has a backend for sound.
     */
    public static int allowSound(int flags) {
        return (flags & ~INFO_NOAUDIOPLAYBACK) | INFO_AUDIOCAPTURE;
    }

    /**
     * Defect: IronRDP always sends 127.0.0.1. This has to stay even if it gets an option: hosts log the address, so a
     * browser must not choose it.
     */
    public static Buffer withAddress(Buffer extendedInfo, InetAddress client) {
        // The scope of an IPv6 address means nothing to the host, and would exceed the field's 80 bytes.
        String address = Splitter.on('%').splitToList(client.getHostAddress()).get(0);
        byte[] text = (address + '\0').getBytes(StandardCharsets.UTF_16LE);
        return Buffer.buffer()
                .appendUnsignedShortLE(client instanceof Inet4Address ? AF_INET : AF_INET6)
                .appendUnsignedShortLE(text.length)
                .appendBytes(text)
                .appendBytes(extendedInfo.getBytes(directory(extendedInfo), extendedInfo.length()));
    }

    /** Defect: IronRDP always sends UTC. Remove when its web client sends the browser's time zone. */
    public static void setTimeZone(Buffer extendedInfo, ZonedDateTime now) {
        int directory = directory(extendedInfo);
        int start = directory + 2 + extendedInfo.getUnsignedShortLE(directory);
        byte[] zone = TimeZoneInformation.encode(now).getBytes();
        Objects.checkFromIndexSize(start, zone.length, extendedInfo.length());
        extendedInfo.setBytes(start, zone);
    }

    /** Returns the offset of the field after the address. */
    private static int directory(Buffer extendedInfo) {
        return Objects.checkIndex(4 + extendedInfo.getUnsignedShortLE(2), extendedInfo.length());
    }
}
