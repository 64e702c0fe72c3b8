package io.usher.node.cli.option;

import com.google.protobuf.Message;
import io.usher.node.cli.output.PowerText;
import io.usher.proto.v1.ClientZone;
import io.usher.proto.v1.CustomCounter;
import io.usher.proto.v1.DomainAlias;
import io.usher.proto.v1.FilterRule;
import io.usher.proto.v1.Label;
import io.usher.proto.v1.Route;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.ScheduledMinimum;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** One element of a list as options take it, such as a label or a route. */
public final class ItemConverter {
    private static final Map<String, ITypeConverter<? extends Message>> BY_TYPE = Map.of(
            Label.getDescriptor().getFullName(), new LabelConverter(),
            ClientZone.getDescriptor().getFullName(), new LabelConverter.Zone(),
            DomainAlias.getDescriptor().getFullName(), new UserDomainOptions.Converter(),
            CustomCounter.getDescriptor().getFullName(), new CounterOptions.OneConverter(),
            FilterRule.getDescriptor().getFullName(), new RuleConverter(),
            Route.getDescriptor().getFullName(), new RouteConverter(),
            ScheduledMinimum.getDescriptor().getFullName(), (ITypeConverter<ScheduledMinimum>) PowerText::parseMinimum,
            Schedule.Step.getDescriptor().getFullName(), new StepConverter());

    private ItemConverter() {}

    /**
     * Reads an element.
     *
     * @param type full name of its message
     * @throws IllegalArgumentException when it is malformed; says what was expected and found
     */
    public static Message read(String type, String text) {
        try {
            return Optional.ofNullable(BY_TYPE.get(type))
                    .orElseThrow(() -> new IllegalStateException("no option takes a " + type))
                    .convert(text);
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("cannot read " + type, e);
        }
    }
}
