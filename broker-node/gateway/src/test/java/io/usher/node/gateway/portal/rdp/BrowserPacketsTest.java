package io.usher.node.gateway.portal.rdp;

import static io.usher.node.gateway.portal.rdp.BrowserBytes.CORE;
import static io.usher.node.gateway.portal.rdp.BrowserBytes.clientInfo;
import static io.usher.node.gateway.portal.rdp.BrowserBytes.confirmActive;
import static io.usher.node.gateway.portal.rdp.BrowserBytes.connectInitial;
import static io.usher.node.gateway.portal.rdp.BrowserBytes.erectDomain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What the gateway reads and edits of a browser's bytes, and that no bytes make it fail otherwise than by a refusal.
 */
class BrowserPacketsTest {
    private static final LogonData LOGON = new LogonData("jürgen", "pass\uD83D\uDD11word", "lowriter", 0x407)
            .from(new LogonData.Client(InetAddress.getLoopbackAddress(), Optional.empty()));
    private static final int ROUNDS = 5_000;

    private final long seed = Long.getLong("usher.test.seed", new Random().nextLong());
    private final Random random = new Random(seed);

    @Test
    void theScreenShrinksToWholeTilesOnlyForAnXrdpThatMayNeedThem() {
        Buffer sent = connectInitial().setUnsignedShortLE(CORE + 8, 1280).setUnsignedShortLE(CORE + 10, 720);
        LogonData tiled = LOGON.withWholeTiles(true);

        assertThat(Stream.of(
                                new ConnectionSequence(tiled, 1),
                                new ConnectionSequence(tiled, 2),
                                new ConnectionSequence(LOGON, 1))
                        .map(sequence -> sequence.pass(sent.copy()))
                        .map(passed ->
                                passed.getUnsignedShortLE(CORE + 8) + "x" + passed.getUnsignedShortLE(CORE + 10)))
                .containsExactly("1280x704", "1280x720", "1280x720");

        Buffer withPipeline = sent.setUnsignedShortLE(CORE + 144, 0x100);
        assertThat(new ConnectionSequence(tiled, 1).pass(withPipeline).getUnsignedShortLE(CORE + 10))
                .isEqualTo(720);
    }

    @Test
    void theHostGetsLayoutLogonAndFewFramesHoweverTheBytesAreCut() {
        Buffer keys = Buffer.buffer(new byte[] {4, 4, 0, 30});
        Buffer sent = BrowserBytes.sequence().appendBuffer(keys).appendBuffer(confirmActive(20));
        Buffer expected = connectInitial()
                .setIntLE(CORE + 16, 0x407)
                .setIntLE(CORE + 212, 2)
                .setUnsignedShortLE(CORE + 140, 24)
                .setUnsignedShortLE(CORE + 144, 2)
                .appendBuffer(erectDomain())
                .appendBuffer(clientInfo(0x200018, List.of("", "jürgen", LOGON.password(), "lowriter", "")))
                .appendBuffer(confirmActive(4))
                .appendBuffer(keys)
                .appendBuffer(confirmActive(4));

        for (int round = 0; round < 200; round++) {
            assertThat(inPieces(sent.getBytes())).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void withoutAPasswordTheHostAsksForIt() {
        Buffer edited = PacketEdits.clientInfo(
                clientInfo(0x18, List.of("", "root", "guess", "", "")), new LogonData("bob", "", "", 0));

        assertThat(edited).isEqualTo(clientInfo(0x200010, List.of("", "bob", "", "", "")));
    }

    @Test
    void theHostGetsAnIpv6AddressWithoutItsScopeAndMayPlayAndRecordSound() throws IOException {
        List<String> texts = List.of("", "bob", "", "", "");
        LogonData logon = new LogonData("bob", "", "", 0)
                .from(new LogonData.Client(InetAddress.getByName("fe80::7%1"), Optional.empty()));

        assertThat(PacketEdits.clientInfo(clientInfo(0x80010, texts), logon))
                .isEqualTo(clientInfo(0x200010, texts, 0x17, "fe80:0:0:0:0:0:0:7"));
    }

    @Test
    void hugePacketsAndInputAreRefusedDuringTheSequence() {
        for (Buffer packet :
                List.of(BrowserBytes.tpkt(Buffer.buffer(new byte[8 << 10])), Buffer.buffer(new byte[] {4, 4, 0, 30}))) {
            assertThatThrownBy(() -> new ConnectionSequence(LOGON, 2).pass(packet))
                    .hasMessageContaining("a TPKT packet of up to");
        }
    }

    @Test
    void damagedPacketsPassOrAreRefused() {
        assertPassedOrRefused(BrowserBytes.sequence().getBytes(), this::inPieces);
    }

    @Test
    void theFirstMessageGivesItsToken() throws IOException {
        assertThat(CleanPath.token(BrowserBytes.request("sealed"))).isEqualTo("sealed");
    }

    @Test
    void damagedFirstMessagesPassOrAreRefused() throws IOException {
        assertPassedOrRefused(BrowserBytes.request("a sealed launch"), CleanPath::token);
    }

    @Test
    void firstMessagesThatAreHugeOrNestWithoutEndAreRefused() throws IOException {
        byte[] nested = new byte[CleanPath.LARGEST_REQUEST];
        for (int i = 0; i < nested.length; i += 2) {
            nested[i] = 0x30;
            nested[i + 1] = (byte) 0x80;
        }
        byte[] boastful = {0x30, (byte) 0x84, 0x7f, -1, -1, -1};

        for (byte[] request : List.of(nested, boastful, BrowserBytes.request("x".repeat(CleanPath.LARGEST_REQUEST)))) {
            assertThatThrownBy(() -> CleanPath.token(request)).isInstanceOf(RelayException.class);
        }
    }

    private void assertPassedOrRefused(byte[] sound, Consumer<byte[]> parser) {
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] damaged =
                    Arrays.copyOf(sound, random.nextInt(4) == 0 ? random.nextInt(sound.length) + 1 : sound.length);
            for (int left = random.nextInt(6); left >= 0; left--) {
                damaged[random.nextInt(damaged.length)] = (byte) (random.nextBoolean() ? random.nextInt() : -1);
            }
            try {
                parser.accept(damaged);
            } catch (RelayException e) {
                refused++;
            } catch (RuntimeException e) {
                throw new AssertionError("-Dusher.test.seed=" + seed + ", round " + round, e);
            }
        }
        assertThat(refused).as("both outcomes occur, seed %d", seed).isStrictlyBetween(0, ROUNDS);
    }

    private Buffer inPieces(byte[] bytes) {
        ConnectionSequence sequence = new ConnectionSequence(LOGON, 2);
        Buffer passed = Buffer.buffer();
        int start = 0;
        while (start < bytes.length) {
            int end = Math.min(bytes.length, start + 1 + random.nextInt(random.nextBoolean() ? 5 : 500));
            passed.appendBuffer(sequence.pass(Buffer.buffer(Arrays.copyOfRange(bytes, start, end))));
            start = end;
        }
        return passed;
    }
}
