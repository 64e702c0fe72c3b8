package io.usher.node.cli.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.node.cli.option.StepConverter;
import io.usher.node.cli.output.PowerText;
import io.usher.node.wire.RuleText;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.ClientZone;
import io.usher.proto.v1.CounterWeights;
import io.usher.proto.v1.CustomCounter;
import io.usher.proto.v1.DomainAlias;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.Label;
import io.usher.proto.v1.Route;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.ScheduledMinimum;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.TypeConversionException;

/**
 * How people write a message that is an item of a list, such as a label or a route.
 *
 * @param valueName what the help calls it
 * @param help its syntax, if the name does not show it
 * @param hasCommas whether an item may contain commas, so that an option takes only one
 * @param parser throws {@link IllegalArgumentException} with what was expected and found
 */
record ItemSyntax(String valueName, String help, boolean hasCommas, Function<String, Message> parser) {

    private static final int DEFAULT_WEIGHT = 100;

    private static final Map<Descriptor, ItemSyntax> BY_TYPE = Map.of(
            Label.getDescriptor(), pair(Label.getDefaultInstance(), "KEY=VALUE", "As in zone=east,gpu=yes."),
            ClientZone.getDescriptor(),
                    pair(ClientZone.getDefaultInstance(), "NETWORK=ZONE", "As in 10.1.0.0/16=east."),
            DomainAlias.getDescriptor(),
                    new ItemSyntax(
                            "ALIAS=DOMAIN",
                            "As in CORP=corp.example; =corp.example sets the domain of users without one.",
                            false,
                            ItemSyntax::alias),
            CustomCounter.getDescriptor(),
                    new ItemSyntax(
                            "NAME=N",
                            "Each with a weight of 1 to 1000, as in licences=200; 100 if none is given.",
                            false,
                            ItemSyntax::customCounter),
            CounterWeights.getDescriptor(),
                    new ItemSyntax(
                            "COUNTER=N",
                            "1 to 1000, as in sessions=200,cpu=50; 100 for a counter that is not given.",
                            false,
                            ItemSyntax::counterWeight),
            Route.getDescriptor(),
                    new ItemSyntax(
                            "ROUTE",
                            "Each is direct, direct=HOST:PORT or gateway=HOST:PORT.",
                            false,
                            ItemSyntax::route),
            FilterRule.getDescriptor(),
                    new ItemSyntax(
                            "RULE",
                            "A rule looks like 'staff: allow; group=staff|auditors; not client-os=windows*'. Kinds:"
                                    + " user, group, client-name, client-os, client-address, gateway, time. Criteria"
                                    + " are joined by AND, objects by OR. A time looks like"
                                    + " 'mon-fri 08:00-18:00 +01:00'.",
                            true,
                            RuleText::parse),
            ScheduledMinimum.getDescriptor(),
                    new ItemSyntax("WINDOW=N", "As in 'mon-fri 07:30-18:00=4'.", true, PowerText::parseMinimum),
            Schedule.Step.getDescriptor(), new ItemSyntax("STEP", "", true, ItemSyntax::step));

    /** Returns the syntax of a setting's items; empty for any other type. */
    static Optional<ItemSyntax> of(SettingKey key) {
        return key.field().getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? Optional.ofNullable(BY_TYPE.get(key.field().getMessageType()))
                : Optional.empty();
    }

    private static ItemSyntax pair(Message empty, String form, String help) {
        List<FieldDescriptor> fields = empty.getDescriptorForType().getFields();
        return new ItemSyntax(form, help, false, text -> {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw SettingReader.expected(form, text);
            }
            return empty.toBuilder()
                    .setField(fields.get(0), text.substring(0, equals))
                    .setField(fields.get(1), text.substring(equals + 1))
                    .build();
        });
    }

    private static Message alias(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2 || parts[1].isEmpty()) {
            throw SettingReader.expected("ALIAS=DOMAIN", text);
        }
        return DomainAlias.newBuilder().setAlias(parts[0]).setDomain(parts[1]).build();
    }

    private static Message customCounter(String text) {
        String[] parts = text.split("=", 2);
        int weight;
        try {
            weight = parts.length < 2 ? DEFAULT_WEIGHT : Integer.parseInt(parts[1]);
        } catch (NumberFormatException e) {
            throw SettingReader.expected("NAME=N with a number", text);
        }
        if (weight == 0) {
            // The API reads 0 as the default weight.
            throw SettingReader.expected("a weight of 1 to 1000 (omit counters that should not count)", text);
        }
        return CustomCounter.newBuilder().setName(parts[0]).setWeight(weight).build();
    }

    private static Message counterWeight(String text) {
        String[] parts = text.split("=", 2);
        FieldDescriptor counter = CounterWeights.getDescriptor().findFieldByName(parts[0].toLowerCase(Locale.ROOT));
        if (counter != null && text.endsWith("=0")) {
            // The API would read 0 as the default weight.
            throw SettingReader.expected("a weight of 1 to 1000 (--counters selects the counters)", "0");
        }
        if (counter == null || parts.length < 2 || !parts[1].matches("[1-9][0-9]{0,3}")) {
            throw SettingReader.expected("sessions, memory or cpu with a weight of 1 to 1000", text);
        }
        return CounterWeights.newBuilder()
                .setField(counter, Integer.valueOf(parts[1]))
                .build();
    }

    /** Combines the weights of single counters; one that is left out has the default. */
    static CounterWeights weights(List<?> given) {
        CounterWeights.Builder weights = CounterWeights.newBuilder();
        CounterWeights.getDescriptor().getFields().forEach(counter -> weights.setField(counter, DEFAULT_WEIGHT));
        given.forEach(one -> weights.mergeFrom((CounterWeights) one));
        return weights.build();
    }

    private static Message route(String text) {
        String[] parts = text.split("=", 2);
        Route.Kind kind = switch (parts[0]) {
            case "direct" -> Route.Kind.KIND_DIRECT;
            case "gateway" -> Route.Kind.KIND_GATEWAY;
            default -> throw SettingReader.expected("direct, direct=HOST:PORT or gateway=HOST:PORT", text);
        };
        return Route.newBuilder()
                .setKind(kind)
                .setEndpoint(parts.length < 2 ? "" : parts[1])
                .build();
    }

    private static Message step(String text) {
        try {
            return new StepConverter().convert(text);
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
