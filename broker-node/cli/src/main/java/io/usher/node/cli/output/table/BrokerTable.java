package io.usher.node.cli.output.table;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.output.Cell;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Broker;
import io.usher.proto.v1.RaisedLog;
import java.time.Instant;
import java.util.List;

/** Brokers in tables. */
public final class BrokerTable {
    private static final int FINGERPRINT_CHARACTERS = 16;

    private BrokerTable() {}

    /** Returns the layout; {@code now} decides what has expired. */
    public static TableLayout<Broker> at(Instant now) {
        return new TableLayout<>(
                Broker::getName,
                List.of(
                        Column.of("NAME", broker -> Wording.id(broker.getName())),
                        Column.of("ADDRESS", Broker::getApiAddress),
                        Column.toned("LEADS", BrokerTable::leads),
                        Column.of(
                                "SINCE", broker -> Wording.time(broker.getLead().getSinceTime())),
                        Column.of("VERSION", Broker::getVersion),
                        Column.toned("STATE", BrokerTable::state),
                        Column.wide("PRIORITY", broker -> String.valueOf(broker.getPriority())),
                        Column.wide(
                                "FAILBACK",
                                broker -> broker.hasFailbackAfter()
                                        ? "after " + Wording.span(broker.getFailbackAfter())
                                        : "never"),
                        Column.wide("STAND-IN", BrokerTable::standIn),
                        Column.wide(
                                "ALTERNATE-ADDRESSES", broker -> String.join(",", broker.getAlternateAddressesList())),
                        Column.wide("LOG-LEVEL", broker -> logLevel(broker, now)),
                        Column.wide("DESCRIPTION", Broker::getDescription),
                        Column.wide("CREATED", broker -> authorship(broker.getCreateTime(), broker.getCreator())),
                        Column.wide("CHANGED", broker -> authorship(broker.getUpdateTime(), broker.getUpdater())),
                        Column.wide("TICKET-KEY", broker -> fingerprint(broker.getTicketKey())),
                        Column.wide("ETAG", Broker::getEtag)));
    }

    /** Why it leads; empty for a secondary. */
    public static Cell leads(Broker broker) {
        return broker.hasLead()
                ? new Cell("by " + Wording.word(broker.getLead().getCause()), Cell.Tone.GOOD)
                : Cell.of("");
    }

    private static Cell state(Broker broker) {
        if (broker.hasRemoveTime()) {
            return new Cell("REMOVED since " + Wording.time(broker.getRemoveTime()), Cell.Tone.ATTENTION);
        }
        if (broker.getDisabled()) {
            return new Cell(broker.getStandby() ? "DISABLED STANDBY" : "DISABLED", Cell.Tone.ATTENTION);
        }
        return Cell.of(broker.getStandby() ? "STANDBY" : "ENABLED");
    }

    /** Only a standby stands in for others. */
    private static String standIn(Broker broker) {
        if (!broker.getStandby()) {
            return "";
        }
        return "after " + (broker.hasStandInAfter() ? Wording.span(broker.getStandInAfter()) : "30s");
    }

    /** The temporary log level; empty if none is set or it has expired. */
    private static String logLevel(Broker broker, Instant now) {
        RaisedLog raised = broker.getRaisedLog();
        if (!broker.hasRaisedLog() || Timestamps.toMillis(raised.getExpireTime()) <= now.toEpochMilli()) {
            return "";
        }
        String category = raised.getCategory().isEmpty() ? "" : " of " + raised.getCategory();
        return Wording.word(raised.getLevel()) + category + " until " + Wording.time(raised.getExpireTime());
    }

    /** When and by whom; empty where it is not known. */
    private static String authorship(Timestamp time, String identity) {
        return identity.isEmpty() ? Wording.time(time) : Wording.time(time) + " by " + identity;
    }

    /** The key itself says nothing to people; the start of its SHA-256 tells keys apart. */
    private static String fingerprint(ByteString key) {
        return key.isEmpty()
                ? ""
                : "SHA256:"
                        + Hashing.sha256()
                                .hashBytes(key.toByteArray())
                                .toString()
                                .substring(0, FINGERPRINT_CHARACTERS);
    }
}
