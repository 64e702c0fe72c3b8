package io.usher.node.cli.option;

import com.google.protobuf.ProtocolMessageEnum;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.LogLevel;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.Power;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.Session;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Enums of the API as words: {@code round-robin} for {@code BALANCING_METHOD_ROUND_ROBIN}. Also lists the words for
 * help and completion.
 */
public abstract class WordConverter<E extends Enum<E> & ProtocolMessageEnum>
        implements ITypeConverter<E>, Iterable<String> {
    private final Class<E> type;

    protected WordConverter(Class<E> type) {
        this.type = type;
    }

    @Override
    public final E convert(String value) {
        return values().stream()
                .filter(constant -> Wording.word(constant).equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        "expected one of " + String.join(", ", words()) + ", found '" + value + "'"));
    }

    @Override
    public final Iterator<String> iterator() {
        return words().iterator();
    }

    private List<String> words() {
        return values().stream().map(Wording::word).toList();
    }

    private List<E> values() {
        return EnumSet.allOf(type).stream()
                .filter(constant -> !constant.name().equals("UNRECOGNIZED"))
                .filter(constant -> constant.getNumber() != 0)
                .toList();
    }

    public static final class Level extends WordConverter<LogLevel> {
        Level() {
            super(LogLevel.class);
        }
    }

    public static final class RoleWord extends WordConverter<Role> {
        RoleWord() {
            super(Role.class);
        }
    }

    public static final class Method extends WordConverter<BalancingMethod> {
        Method() {
            super(BalancingMethod.class);
        }
    }

    public static final class Measured extends WordConverter<NotificationRule.Measure> {
        Measured() {
            super(NotificationRule.Measure.class);
        }
    }

    public static final class Joining extends WordConverter<JoinToken.Purpose> {
        Joining() {
            super(JoinToken.Purpose.class);
        }
    }

    public static final class Maintenance extends WordConverter<Schedule.Action> {
        Maintenance() {
            super(Schedule.Action.class);
        }
    }

    public static final class Kind extends WordConverter<io.usher.proto.v1.Resource.Kind> {
        Kind() {
            super(io.usher.proto.v1.Resource.Kind.class);
        }
    }

    public static final class ActionState extends WordConverter<Action.State> {
        ActionState() {
            super(Action.State.class);
        }
    }

    public static final class HostState extends WordConverter<Host.State> {
        HostState() {
            super(Host.State.class);
        }
    }

    public static final class PowerState extends WordConverter<Power.State> {
        PowerState() {
            super(Power.State.class);
        }
    }

    public static final class SessionState extends WordConverter<Session.State> {
        public SessionState() {
            super(Session.State.class);
        }
    }
}
