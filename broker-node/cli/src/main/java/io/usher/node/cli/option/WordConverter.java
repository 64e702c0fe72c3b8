package io.usher.node.cli.option;

import com.google.protobuf.ProtocolMessageEnum;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.BalancingMethod;
import io.usher.proto.v1.Counter;
import io.usher.proto.v1.Dedication;
import io.usher.proto.v1.FilterEffect;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.JoinToken;
import io.usher.proto.v1.LogLevel;
import io.usher.proto.v1.LogonControl;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.OverLimitPolicy;
import io.usher.proto.v1.Power;
import io.usher.proto.v1.ReconnectMatch;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.Transfer;
import io.usher.proto.v1.UserDomains;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Enums of the API as words: {@code round-robin} for {@code BALANCING_METHOD_ROUND_ROBIN}. Also lists the words for
 * help and completion.
 */
public abstract class WordConverter<E extends Enum<E> & ProtocolMessageEnum>
        implements ITypeConverter<E>, Iterable<String> {
    private static final String INHERIT = "inherit";

    private final Class<E> type;
    private final Optional<E> inherited;

    protected WordConverter(Class<E> type) {
        this(type, Optional.empty());
    }

    /** Words of a setting that can be inherited: one more, {@code inherit}, means the inherited value. */
    private WordConverter(Class<E> type, Optional<E> inherited) {
        this.type = type;
        this.inherited = inherited;
    }

    @Override
    public final E convert(String value) {
        if (inherited.isPresent() && value.equalsIgnoreCase(INHERIT)) {
            return inherited.get();
        }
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
        return Stream.concat(
                        values().stream().map(Wording::word), inherited.stream().map(value -> INHERIT))
                .toList();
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

    static final class Dedicated extends WordConverter<Dedication> {
        Dedicated() {
            super(Dedication.class);
        }
    }

    static final class LoadCounter extends WordConverter<Counter> {
        LoadCounter() {
            super(Counter.class);
        }
    }

    public static final class TransferWord extends WordConverter<Transfer> {
        TransferWord() {
            super(Transfer.class);
        }
    }

    public static final class OverLimit extends WordConverter<OverLimitPolicy> {
        OverLimit() {
            super(OverLimitPolicy.class);
        }
    }

    public static final class Domains extends WordConverter<UserDomains> {
        Domains() {
            super(UserDomains.class);
        }
    }

    public static final class Reconnect extends WordConverter<ReconnectMatch> {
        Reconnect() {
            super(ReconnectMatch.class);
        }
    }

    /** Also {@code inherit}, for what the site says. */
    public static final class InheritableReconnect extends WordConverter<ReconnectMatch> {
        InheritableReconnect() {
            super(ReconnectMatch.class, Optional.of(ReconnectMatch.RECONNECT_MATCH_UNSPECIFIED));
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

    public static final class Logon extends WordConverter<LogonControl> {
        Logon() {
            super(LogonControl.class);
        }
    }

    static final class Effect extends WordConverter<FilterEffect> {
        Effect() {
            super(FilterEffect.class);
        }
    }

    public static final class Kind extends WordConverter<io.usher.proto.v1.Resource.Kind> {
        Kind() {
            super(io.usher.proto.v1.Resource.Kind.class);
        }
    }

    public static final class ResourceState extends WordConverter<io.usher.proto.v1.Resource.State> {
        ResourceState() {
            super(io.usher.proto.v1.Resource.State.class);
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
