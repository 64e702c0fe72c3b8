package io.usher.node.gateway.portal.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacketParserTest {
    private static final int ROUNDS = 3_000;

    private final long seed = Long.getLong("usher.test.seed", new Random().nextLong());
    private final Random random = new Random(seed);

    private record Stream(Buffer bytes, List<ClientPacket> packets) {}

    @Test
    void findsTheSamePacketsWhereverTheInputIsCut() throws ProtocolException {
        for (int round = 0; round < ROUNDS; round++) {
            Stream stream = randomStream();
            assertThat(inPieces(stream.bytes()))
                    .as("-Dusher.test.seed=%d", seed)
                    .isEqualTo(stream.packets());
        }
    }

    @Test
    void acceptsOrRefusesDamagedInputWithoutFailingOtherwise() {
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Buffer bytes = randomStream().bytes();
            for (int i = random.nextInt(3); i >= 0; i--) {
                bytes.setByte(random.nextInt(bytes.length()), (byte) random.nextInt(random.nextBoolean() ? 20 : 256));
            }
            try {
                inPieces(bytes);
            } catch (ProtocolException e) {
                refused++;
            } catch (RuntimeException e) {
                throw new AssertionError("-Dusher.test.seed=" + seed + ", round " + round, e);
            }
        }
        assertThat(refused).as("both outcomes occur, seed %d", seed).isStrictlyBetween(0, ROUNDS);
    }

    @ParameterizedTest
    @CsvSource({"10, 65546", "4, 8193", "13, 7", "10, 0", "1, -1", "2, 8", "0, 8"})
    void refusesAWrongHeaderBeforeTheBodyArrives(int type, int length) {
        assertThatThrownBy(() -> inPieces(Buffer.buffer().appendIntLE(type).appendIntLE(length)))
                .isInstanceOf(ProtocolException.class);
    }

    @Test
    void refusesATokenThatIsLongerThanItsPacket() {
        Buffer packet = ClientBytes.createTunnel("secret").setUnsignedShortLE(16, 100);

        assertThatThrownBy(() -> inPieces(packet)).hasMessage("expected 100 more bytes in a packet, found 14");
    }

    private Stream randomStream() {
        Buffer bytes = Buffer.buffer();
        List<ClientPacket> packets = new ArrayList<>();
        for (int i = random.nextInt(6); i >= 0; i--) {
            byte[] data = new byte[random.nextInt(40)];
            random.nextBytes(data);
            String token = HexFormat.of().formatHex(data);
            int methods = random.nextInt(8);
            List<Map.Entry<Buffer, ClientPacket>> kinds = List.of(
                    Map.entry(ClientBytes.handshake(methods), new ClientPacket.Handshake((methods & 2) != 0)),
                    Map.entry(ClientBytes.createTunnel(token), new ClientPacket.CreateTunnel(token)),
                    Map.entry(ClientBytes.AUTHORIZE, new ClientPacket.Authorize()),
                    Map.entry(ClientBytes.createChannel(token, 3389), new ClientPacket.CreateChannel()),
                    Map.entry(ClientBytes.data(data), new ClientPacket.Data(Unpooled.wrappedBuffer(data))),
                    Map.entry(ClientBytes.KEEP_ALIVE, new ClientPacket.KeepAlive()),
                    Map.entry(ClientBytes.CLOSE, new ClientPacket.CloseChannel()));
            Map.Entry<Buffer, ClientPacket> kind = kinds.get(random.nextInt(kinds.size()));
            bytes.appendBuffer(kind.getKey());
            packets.add(kind.getValue());
        }
        return new Stream(bytes, packets);
    }

    private List<ClientPacket> inPieces(Buffer bytes) throws ProtocolException {
        PacketParser parser = new PacketParser();
        List<ClientPacket> packets = new ArrayList<>();
        for (int at = 0, end; at < bytes.length(); at = end) {
            end = Math.min(bytes.length(), at + 1 + random.nextInt(60));
            parser.add(Unpooled.wrappedBuffer(bytes.getBytes(at, end)));
            for (var packet = parser.next(); packet.isPresent(); packet = parser.next()) {
                packets.add(
                        packet.get() instanceof ClientPacket.Data data
                                ? new ClientPacket.Data(data.bytes().copy())
                                : packet.get());
            }
        }
        return packets;
    }
}
