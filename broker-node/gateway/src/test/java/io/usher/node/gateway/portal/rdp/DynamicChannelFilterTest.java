package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.Transfer;
import io.vertx.core.buffer.Buffer;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a page that a user has modified gets through to the host's dynamic channels. */
class DynamicChannelFilterTest {
    static final int CARRIER = 1007;
    static final int GRAPHICS = 1;
    static final int DISPLAY = 2;
    static final int OTHER = 3;

    private static final int WHOLE = 3;
    private static final ChannelRules NO_UPLOADS = ChannelRules.blocking(Set.of(Transfer.TRANSFER_FILES_TO_HOST));
    private static final ChannelRules NO_BLOCKS = ChannelRules.blocking(Set.of());

    private static Buffer bytes(int... values) {
        Buffer bytes = Buffer.buffer();
        IntStream.of(values).forEach(value -> bytes.appendByte((byte) value));
        return bytes;
    }

    private static Buffer fromPage(Buffer pdu) {
        return TransferFilterTest.chunk(CARRIER, WHOLE, pdu);
    }

    private static Buffer fromHost(int channel, Buffer pdu) {
        return TransferFilterTest.chunk(channel, WHOLE, pdu).setByte(PacketEdits.MCS, (byte) 0x68);
    }

    private static Buffer request(int id, String name) {
        return fromHost(CARRIER, bytes(0x10, id).appendString(name + "\0"));
    }

    static Buffer accept(int id) {
        return fromPage(bytes(0x10, id).appendIntLE(0));
    }

    private static Buffer refusal(int id) {
        return fromPage(bytes(0x12).appendIntLE(id).appendIntLE(0x80070005));
    }

    static Buffer message(int id, int type, int length) {
        return fromPage(bytes(0x30, id).appendIntLE(type).appendIntLE(length).appendBytes(new byte[length - 8]));
    }

    /** The host's stream up to its request for a third channel. */
    static Buffer hostAsksFor(String name) {
        return fromHost(CARRIER, bytes(0x50, 0, 2, 0))
                .appendBuffer(request(GRAPHICS, "Microsoft::Windows::RDS::Graphics"))
                .appendBuffer(request(DISPLAY, "Microsoft::Windows::RDS::DisplayControl"))
                .appendBuffer(request(OTHER, name));
    }

    private static TransferFilter connect(ChannelRules rules, String name) {
        TransferFilter filter = new TransferFilter(rules);
        filter.watchHost(hostAsksFor(name));
        return filter;
    }

    private static boolean passes(TransferFilter filter, Buffer packet) {
        return filter.pass(packet).equals(packet);
    }

    private static void assertDropped(TransferFilter filter, Buffer packet) {
        assertThat(filter.pass(packet).getBytes()).isEmpty();
    }

    @Test
    void thePictureWorksThoughTransfersAreBlocked() {
        TransferFilter filter = connect(NO_UPLOADS, "ECHO");

        assertThat(Set.of(
                        fromPage(bytes(0x50, 0, 2, 0)),
                        accept(GRAPHICS),
                        message(GRAPHICS, 0x12, 22),
                        message(GRAPHICS, 0x0d, 20),
                        accept(DISPLAY),
                        message(DISPLAY, 2, 56)))
                .allMatch(packet -> passes(filter, packet));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUDIO_INPUT", "rdpdr", "URBDRC", "Microsoft::Windows::RDS::Graphics2"})
    void thePageCannotAcceptOrUseAnotherChannel(String name) {
        for (ChannelRules rules : Set.of(NO_UPLOADS, NO_BLOCKS)) {
            TransferFilter filter = connect(rules, name);

            assertThat(filter.pass(accept(OTHER))).isEqualTo(refusal(OTHER));
            assertDropped(filter, message(OTHER, 0x0d, 20));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void theMicrophoneAndASecondMonitorEachNeedTheirSetting(boolean microphone, boolean monitors) {
        TransferFilter filter = connect(new ChannelRules(NO_UPLOADS.blocked(), microphone, monitors), "AUDIO_INPUT");

        assertThat(passes(filter, accept(OTHER))).isEqualTo(microphone);
        assertThat(passes(filter, message(OTHER, 6, 1500))).isEqualTo(microphone);
        assertThat(passes(filter, message(DISPLAY, 2, 96))).isEqualTo(monitors);
        assertDropped(filter, message(DISPLAY, 2, 136));
    }

    @Test
    void anAllowedChannelCarriesNothingElse() {
        TransferFilter filter = connect(NO_UPLOADS, "ECHO");
        Buffer acknowledgement = bytes(0x0d, 0, 0, 0, 20).appendBytes(new byte[15]);

        assertDropped(filter, message(GRAPHICS, 0x10, 20));
        assertDropped(filter, message(GRAPHICS, 0x0d, 21));
        assertDropped(filter, fromPage(bytes(0x20, GRAPHICS, 20).appendBuffer(acknowledgement)));
        assertDropped(filter, fromPage(bytes(0x70, GRAPHICS).appendBuffer(acknowledgement)));
        assertDropped(filter, fromPage(bytes(0x50, 0, 3, 0)));
        for (int flags : new int[] {1, 2, WHOLE | 0x200000}) {
            assertDropped(
                    filter,
                    TransferFilterTest.chunk(
                            CARRIER, flags, bytes(0x30, GRAPHICS).appendBuffer(acknowledgement)));
        }
        assertThat(passes(filter, fromPage(bytes(0x30, GRAPHICS).appendBuffer(acknowledgement))))
                .isTrue();
    }

    @Test
    void anIdIsVoidOnceEitherSideHasClosedOrTheHostHasReusedIt() {
        ChannelRules rules = new ChannelRules(Set.of(), true, false);
        for (Buffer news : Set.of(fromHost(CARRIER, bytes(0x40, OTHER)), request(OTHER, "rdpdr"), bytes(1, 1, 1, 1))) {
            TransferFilter filter = connect(rules, "AUDIO_INPUT");
            filter.watchHost(news);
            assertDropped(filter, message(OTHER, 6, 100));
        }
        TransferFilter filter = connect(rules, "AUDIO_INPUT");
        assertThat(passes(filter, fromPage(bytes(0x40, OTHER)))).isTrue();
        assertDropped(filter, message(OTHER, 6, 100));
    }

    @Test
    void aDownloadThatLooksLikeDynamicChannelsOpensNone() {
        TransferFilter filter = new TransferFilter(new ChannelRules(NO_UPLOADS.blocked(), true, false));

        filter.watchHost(fromHost(CARRIER, Buffer.buffer("USHR")).appendBuffer(hostAsksFor("AUDIO_INPUT")));

        assertDropped(filter, message(OTHER, 6, 100));
    }
}
