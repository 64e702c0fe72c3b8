package io.usher.node.gateway.portal.rdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.Seeds;
import io.usher.proto.v1.Transfer;
import io.vertx.core.buffer.Buffer;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferFilterTest {
    private static final int FIRST = 1;
    private static final int LAST = 2;
    private static final int WHOLE = FIRST | LAST;
    private static final Buffer KEY_PRESS = Buffer.buffer(new byte[] {4, 4, 0, 30});

    static Buffer chunk(int channel, int flags, int type, String data) {
        return chunk(
                channel,
                flags,
                Buffer.buffer().appendIntLE(type).appendIntLE(data.length()).appendString(data));
    }

    static Buffer chunk(int channel, int flags, Buffer message) {
        Buffer packet = Buffer.buffer(new byte[] {3, 0, 0, 0, 2, (byte) 0xf0, (byte) 0x80, 0x64, 0, 1})
                .appendUnsignedShort(channel)
                .appendByte((byte) 0x70)
                .appendUnsignedShort(0x8000 | (8 + message.length()))
                .appendIntLE(message.length())
                .appendIntLE(flags)
                .appendBuffer(message);
        return packet.setUnsignedShort(2, packet.length());
    }

    static Buffer deviceList(int flags, int... types) {
        Buffer list = Buffer.buffer("rDAD").appendIntLE(types.length);
        IntStream.of(types).forEach(type -> list.appendIntLE(type).appendBytes(new byte[16]));
        return chunk(1006, flags, list);
    }

    private static boolean passes(TransferFilter filter, Buffer packet) {
        return filter.pass(packet).equals(packet);
    }

    @Test
    void aClientThatBeginsAnewGetsAnotherEmptyListOfFormats() {
        TransferFilter filter = new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_TO_HOST)));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(passes(filter, chunk(1004, WHOLE, 7, "capabilities"))).isTrue();
            assertThat(filter.pass(chunk(1004, WHOLE, 2, "text"))).isEqualTo(chunk(1004, WHOLE, 2, ""));
            assertThat(filter.pass(chunk(1004, WHOLE, 2, "text")).length()).isZero();
        }
    }

    @Test
    void confirmationsOfSoundPassEvenWithinAClipboardMessage() {
        TransferFilter closed = new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_TO_HOST)));
        assertThat(passes(closed, chunk(1005, WHOLE, 5, ""))).isTrue();
        assertThat(passes(closed, chunk(1005, WHOLE, 6, ""))).isTrue();
        assertThat(passes(closed, chunk(1005, WHOLE, 12, ""))).isTrue();
        assertThat(passes(closed, chunk(1005, WHOLE, 12, "secret"))).isFalse();
        assertThat(passes(closed, chunk(1005, FIRST, 5, "")))
                .as("data would follow")
                .isFalse();

        TransferFilter open = new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_FROM_HOST)));
        assertThat(passes(open, chunk(1004, FIRST, 9, "a"))).isTrue();
        assertThat(passes(open, chunk(1005, WHOLE, 5, ""))).isTrue();
        assertThat(passes(open, chunk(1004, LAST, 0, "b"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"CLIPBOARD_TO_HOST, true", "FILES_TO_HOST, true", "CLIPBOARD_FROM_HOST, false", "FILES_FROM_HOST, false"
    })
    void aPrinterPassesIfDownloadsDoAndADriveNever(String blocked, boolean mayPrint) {
        TransferFilter filter =
                new TransferFilter(ChannelRules.blocking(Set.of(Transfer.valueOf("TRANSFER_" + blocked))));
        int printer = 4;
        int drive = 8;
        Buffer completion = Buffer.buffer("rDCI").appendBytes(new byte[17]);

        assertThat(passes(filter, deviceList(WHOLE, printer))).isEqualTo(mayPrint);
        assertThat(passes(filter, chunk(1006, WHOLE, completion))).isEqualTo(mayPrint);
        assertThat(passes(filter, deviceList(WHOLE, drive))).isFalse();
        assertThat(passes(filter, deviceList(WHOLE, printer, drive))).isFalse();
        assertThat(passes(filter, deviceList(FIRST, printer))).isFalse();
        assertThat(passes(filter, chunk(1006, WHOLE, completion.appendString("content"))))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "TRANSFER_CLIPBOARD_TO_HOST,   '[3, 4, 7, 8]'",
        "TRANSFER_CLIPBOARD_FROM_HOST, '[2, 3, 5, 7, 9]'",
        "TRANSFER_FILES_TO_HOST,       '[2, 3, 4, 5, 7, 8]'",
        "TRANSFER_FILES_FROM_HOST,     '[2, 3, 4, 5, 7, 9]'"
    })
    void passesOnlyTheClipboardMessagesOfAllowedTransfers(Transfer blocked, String types) {
        TransferFilter filter = new TransferFilter(ChannelRules.blocking(Set.of(blocked)));

        IntStream passed = IntStream.range(0, 1 << 16).filter(type -> passes(filter, chunk(1004, WHOLE, type, "x")));

        assertThat(passed.boxed().toList()).hasToString(types);
    }

    @Test
    void replacesTheFirstListOfFormatsByAnEmptyOneAndDropsTheOthers() {
        TransferFilter filter = new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_TO_HOST)));

        assertThat(filter.pass(chunk(1004, WHOLE, 2, "text"))).isEqualTo(chunk(1004, WHOLE, 2, ""));
        assertThat(filter.pass(chunk(1004, WHOLE, 2, "text")).length()).isZero();
    }

    @Test
    void passesLaterChunksOnlyAfterAnAllowedFirstOne() {
        TransferFilter filter =
                new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_FROM_HOST)));

        assertThat(passes(filter, chunk(1004, FIRST, 5, "allowed"))).isTrue();
        assertThat(passes(filter, chunk(1005, LAST, 4, "other channel"))).isFalse();
        assertThat(passes(filter, chunk(1004, LAST, 4, "rest"))).isTrue();
        assertThat(passes(filter, chunk(1004, LAST, 4, "after the end"))).isFalse();
        assertThat(passes(filter, chunk(1004, FIRST, 4, "blocked"))).isFalse();
        assertThat(passes(filter, chunk(1004, LAST, 5, "its rest"))).isFalse();
        assertThat(passes(filter, chunk(1004, WHOLE | 0x200000, 5, "compressed")))
                .isFalse();
    }

    @Test
    void findsThePacketsWhereverTheStreamIsCut() {
        Buffer stream =
                BrowserBytes.sequence().appendBuffer(chunk(1004, WHOLE, 4, "")).appendBuffer(KEY_PRESS);
        for (int cut = 0; cut <= stream.length(); cut++) {
            TransferFilter filter =
                    new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_FROM_HOST)));

            Buffer passed = filter.pass(stream.getBuffer(0, cut))
                    .appendBuffer(filter.pass(stream.getBuffer(cut, stream.length())));

            assertThat(passed).isEqualTo(BrowserBytes.sequence().appendBuffer(KEY_PRESS));
        }
    }

    @Test
    void endsADamagedStreamWithAProtocolErrorOrNotAtAll() {
        long seed = Seeds.first();
        System.out.println("TransferFilterTest seed " + seed);
        Random random = new Random(seed);
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            Buffer stream = chunk(1004, FIRST, 2, "a").appendBuffer(KEY_PRESS).appendBuffer(chunk(1004, LAST, 5, "b"));
            for (int damage = random.nextInt(4); damage >= 0; damage--) {
                stream.setByte(random.nextInt(stream.length()), (byte) random.nextInt(random.nextBoolean() ? 32 : 256));
            }
            try {
                new TransferFilter(ChannelRules.blocking(Set.of(Transfer.TRANSFER_CLIPBOARD_TO_HOST))).pass(stream);
            } catch (RelayException e) {
                assertThat(e.reason().code()).isEqualTo("protocol");
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 4_999);
    }
}
