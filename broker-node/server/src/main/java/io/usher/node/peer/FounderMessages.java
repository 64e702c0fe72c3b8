package io.usher.node.peer;

import io.usher.node.founding.Founder;
import java.util.Optional;

/** Converts founders from and to messages of the peer service. */
final class FounderMessages {

    private FounderMessages() {}

    static io.usher.proto.internal.v1.Founder toProto(Founder founder) {
        return io.usher.proto.internal.v1.Founder.newBuilder()
                .setSite(founder.site())
                .setId(founder.id())
                .addAllFounders(founder.founders())
                .setOrigin(founder.origin())
                .setStorage(founder.storage())
                .setGroup(founder.group())
                .setFounded(founder.founded())
                .setRefusal(founder.refusal().orElse(""))
                .build();
    }

    static Founder founder(io.usher.proto.internal.v1.Founder message) {
        return new Founder(
                message.getSite(),
                message.getId(),
                message.getFoundersList(),
                message.getOrigin(),
                message.getStorage(),
                message.getGroup(),
                message.getFounded(),
                Optional.of(message.getRefusal()).filter(text -> !text.isEmpty()));
    }
}
