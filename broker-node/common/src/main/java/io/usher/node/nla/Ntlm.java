package io.usher.node.nla;

import static io.usher.node.nla.Primitives.join;
import static io.usher.node.nla.Primitives.littleEndian;
import static io.usher.node.nla.Primitives.utf16;
import static io.usher.node.nla.Primitives.zeros;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The client of NTLMv2, with a message integrity code and 128-bit session security, and nothing weaker. */
final class Ntlm implements Mechanism {

    /** Key exchange, 128 bits, extended session security, sealing, signing, Unicode. */
    private static final int REQUIRED_FLAGS = 0x60080031;

    /** Also 56 bits, version, always sign, NTLM, request target: what Windows asks for. */
    private static final int FLAGS = REQUIRED_FLAGS | 0x82008204;

    private static final int TARGET_INFO_FLAG = 0x00800000;

    /** Only the last byte, the revision of the protocol, has a meaning. */
    private static final ByteString VERSION = ByteString.fromHex("0a0000000000000f");

    static final ByteString NEGOTIATE =
            join(NtlmChallenge.SIGNATURE, littleEndian(1, 4), littleEndian(FLAGS, 4), zeros(16), VERSION);

    private static final int PAIR_FLAGS = 6;
    private static final int HAS_MIC = 2;
    private static final int PAIR_SERVICE = 9;
    private static final int PAIR_CHANNEL_BINDINGS = 10;

    private static final int KEY_BYTES = 16;
    private static final int HEADER_BYTES = 88;
    private static final long SECONDS_FROM_1601_TO_1970 = 11_644_473_600L;

    private final WindowsAccount account;
    private final ByteString key;
    private final String service;
    private Optional<NtlmSealing> toHost = Optional.empty();
    private Optional<NtlmSealing> fromHost = Optional.empty();

    /** @param service the service principal name of the host; empty if its name is not known */
    Ntlm(WindowsAccount account, String password, String service) {
        this.account = account;
        this.key = NtlmResponse.key(account, password);
        this.service = service;
    }

    @Override
    public ByteString firstToken() {
        return NEGOTIATE;
    }

    @Override
    public ByteString nextToken(ByteString ofHost) throws NlaException {
        NtlmChallenge challenge = NtlmChallenge.parse(ofHost);
        if ((challenge.flags() & REQUIRED_FLAGS) != REQUIRED_FLAGS) {
            throw new NlaException(NlaException.Kind.OUTDATED_HOST, "the host lacks NTLMv2 with 128-bit encryption");
        }
        ByteString time = Optional.ofNullable(challenge.pairs().get(NtlmChallenge.TIMESTAMP))
                .orElseGet(Ntlm::now);
        NtlmResponse response = NtlmResponse.of(key, challenge.nonce(), Primitives.random(8), time, pairs(challenge));
        ByteString sessionKey = Primitives.random(KEY_BYTES);
        List<ByteString> fields = List.of(
                zeros(24), // No LM response.
                response.bytes(),
                utf16(account.domain()),
                utf16(account.user()),
                utf16("USHER"),
                new Primitives.Rc4(response.baseKey()).apply(sessionKey));
        ByteString header = header(fields, (FLAGS & challenge.flags()) | TARGET_INFO_FLAG);
        ByteString payload = ByteString.copyFrom(fields);
        ByteString mic = Primitives.hmacMd5(sessionKey, NEGOTIATE, ofHost, header, zeros(KEY_BYTES), payload);
        toHost = Optional.of(NtlmSealing.toHost(sessionKey));
        fromHost = Optional.of(NtlmSealing.fromHost(sessionKey));
        return join(header, mic, payload);
    }

    private static ByteString now() {
        return littleEndian((Instant.now().getEpochSecond() + SECONDS_FROM_1601_TO_1970) * 10_000_000, 8);
    }

    private Map<Integer, ByteString> pairs(NtlmChallenge challenge) {
        Map<Integer, ByteString> pairs = new LinkedHashMap<>(challenge.pairs());
        pairs.put(PAIR_FLAGS, littleEndian(HAS_MIC, 4));
        // CredSSP binds the session to TLS itself.
        pairs.put(PAIR_CHANNEL_BINDINGS, zeros(KEY_BYTES));
        pairs.put(PAIR_SERVICE, utf16(service));
        return pairs;
    }

    /** Returns the AUTHENTICATE_MESSAGE up to its integrity code. */
    private static ByteString header(List<ByteString> fields, int flags) {
        ByteString header = NtlmChallenge.SIGNATURE.concat(littleEndian(3, 4));
        int offset = HEADER_BYTES;
        for (ByteString field : fields) {
            ByteString length = littleEndian(field.size(), 2);
            header = join(header, length, length, littleEndian(offset, 4));
            offset += field.size();
        }
        return join(header, littleEndian(flags, 4), VERSION);
    }

    @Override
    public boolean isEstablished() {
        return toHost.isPresent();
    }

    @Override
    public boolean hostChecksPassword() {
        return true;
    }

    @Override
    public ByteString seal(ByteString plain) {
        return toHost.orElseThrow().seal(plain);
    }

    @Override
    public ByteString unseal(ByteString sealed) throws NlaException {
        return fromHost.orElseThrow().unseal(sealed);
    }
}
