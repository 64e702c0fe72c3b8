package io.usher.node.peer;

import io.usher.core.command.RefusalReason;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.CounterReading;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.node.primary.HostPing;
import io.usher.node.primary.PingAnswer;
import io.usher.node.replication.AttemptFailure;
import io.usher.node.replication.codec.FormatException;
import io.usher.proto.internal.v1.CounterReadingRecord;
import io.usher.proto.internal.v1.HostPingRecord;
import io.usher.proto.internal.v1.PingHostsRequest;
import io.usher.proto.internal.v1.PingHostsResponse;
import io.usher.proto.internal.v1.Position;
import io.usher.proto.internal.v1.RefusalReasonCode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Converts pings from and to messages of the peer service. */
final class PingMessages {

    private PingMessages() {}

    static PingHostsRequest request(List<HostPing> pings) {
        PingHostsRequest.Builder request = PingHostsRequest.newBuilder();
        for (HostPing ping : pings) {
            LogPosition registered = ping.incarnation().registered();
            request.addPings(HostPingRecord.newBuilder()
                    .setHost(ping.host().value())
                    .setIncarnation(
                            Position.newBuilder().setIndex(registered.index()).setOrdinal(registered.ordinal()))
                    .setCpuPermille(ping.cpuPermille())
                    .setMemoryUsedBytes(ping.memoryUsedBytes())
                    .setMemoryTotalBytes(ping.memoryTotalBytes())
                    .setProcessors(ping.processors())
                    .addAllCustom(
                            ping.custom().stream().map(PingMessages::encode).toList())
                    .setDraining(ping.draining())
                    .setLogins(ping.logins())
                    .setQuestion(ping.isQuestion()));
        }
        return request.build();
    }

    private static CounterReadingRecord encode(CounterReading reading) {
        return CounterReadingRecord.newBuilder()
                .setCounter(reading.counter())
                .setPermille(reading.permille())
                .build();
    }

    static List<HostPing> pings(PingHostsRequest request) {
        return request.getPingsList().stream().map(PingMessages::ping).toList();
    }

    private static HostPing ping(HostPingRecord ping) {
        Position registered = ping.getIncarnation();
        return new HostPing(
                new HostId(ping.getHost()),
                new HostIncarnation(new LogPosition(registered.getIndex(), registered.getOrdinal())),
                ping.getCpuPermille(),
                ping.getMemoryUsedBytes(),
                ping.getMemoryTotalBytes(),
                ping.getProcessors(),
                ping.getCustomList().stream()
                        .map(reading -> new CounterReading(reading.getCounter(), reading.getPermille()))
                        .toList(),
                ping.getDraining(),
                ping.getLogins(),
                ping.getQuestion());
    }

    static PingHostsResponse response(List<PingAnswer> answers) {
        PingHostsResponse.Builder response = PingHostsResponse.newBuilder();
        answers.forEach(answer -> response.addResults(encode(answer)));
        return response.build();
    }

    static PingHostsResponse failure(AttemptFailure failure) {
        return PingHostsResponse.newBuilder()
                .setFailure(PeerMessages.encode(failure))
                .build();
    }

    private static PingHostsResponse.Result encode(PingAnswer answer) {
        PingHostsResponse.Result.Builder builder = PingHostsResponse.Result.newBuilder();
        if (answer instanceof PingAnswer.Renewed renewed) {
            return builder.setRenewed(PingHostsResponse.Renewed.newBuilder()
                            .setTimeMillis(renewed.time().epochMillis())
                            .setHostLeaseMillis(renewed.hostLease().toMillis()))
                    .build();
        }
        if (answer instanceof PingAnswer.SilentFor silent) {
            return builder.setSilentMillis(silent.time().toMillis()).build();
        }
        return builder.setRegisterAgain(encode(((PingAnswer.RegisterAgain) answer).reason()))
                .build();
    }

    private static RefusalReasonCode encode(RefusalReason reason) {
        return RefusalReasonCode.valueOf("REFUSAL_REASON_CODE_" + reason.name());
    }

    private static RefusalReason decode(RefusalReasonCode code) {
        return Arrays.stream(RefusalReason.values())
                .filter(reason -> encode(reason) == code)
                .findFirst()
                .orElseThrow(() -> new FormatException("unknown reason " + code));
    }

    static List<PingAnswer> answers(PingHostsResponse response) {
        return response.getResultsList().stream().map(PingMessages::decode).toList();
    }

    private static PingAnswer decode(PingHostsResponse.Result result) {
        return switch (result.getResultCase()) {
            case RENEWED ->
                new PingAnswer.Renewed(
                        new LogTime(result.getRenewed().getTimeMillis()),
                        Duration.ofMillis(result.getRenewed().getHostLeaseMillis()));
            case REGISTER_AGAIN -> new PingAnswer.RegisterAgain(decode(result.getRegisterAgain()));
            case SILENT_MILLIS -> new PingAnswer.SilentFor(Duration.ofMillis(result.getSilentMillis()));
            case RESULT_NOT_SET ->
                throw new FormatException("the primary answered a ping in a way that this version does not know");
        };
    }
}
