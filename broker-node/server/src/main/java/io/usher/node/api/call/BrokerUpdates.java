package io.usher.node.api.call;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.BrokerAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateBroker;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.core.state.BrokerView;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.BrokerMapping;
import io.usher.proto.v1.Broker;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads and writes brokers for updates of some of their fields. */
public record BrokerUpdates(BrokerId id) implements Update.Kind<Broker> {

    @Override
    public Optional<Update.Versioned<Broker>> find(BrokerView view) {
        return view.broker(id)
                .filter(BrokerProfile::isMember)
                .map(broker -> new Update.Versioned<>(BrokerMapping.toProto(broker), broker.changed()));
    }

    @Override
    public Refusal notFound() {
        return Refusal.of(RefusalReason.BROKER_NOT_FOUND, "broker", id);
    }

    @Override
    public Command replace(Broker contents, LogPosition expected) {
        FieldChecks checks = new FieldChecks();
        Supplier<BrokerSettings> settings = BrokerMapping.settings(checks, contents);
        return checks.result(() -> new UpdateBroker(id, Optional.of(expected), settings.get()));
    }

    /** The site sets when a log level expires, not the caller. */
    @Override
    public Command asWanted(Broker contents) {
        return replace(BrokerMapping.wanted(contents), LogPosition.NONE);
    }

    @Override
    public Optional<Broker> answered(Answer answer) {
        return answer instanceof BrokerAnswer typed && typed.broker().id().equals(id)
                ? Optional.of(BrokerMapping.toProto(typed.broker()))
                : Optional.empty();
    }
}
