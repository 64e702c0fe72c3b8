package io.usher.core.decide.common;

import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The commands of one decider, each with the method that decides it. Immutable.
 *
 * @param <D> the decider; each command gets a new one
 */
public final class CommandTable<D> {

    /** Decides commands of one kind. */
    public interface Handler {
        Ruling decide(BrokerView view, CommandContext context, Command command);
    }

    /** A kind of command and what decides it. */
    public record Row(Class<? extends Command> kind, Handler handler) {}

    private final BiFunction<BrokerView, CommandContext, D> constructor;
    private final List<Row> rows;

    private CommandTable(BiFunction<BrokerView, CommandContext, D> constructor, List<Row> rows) {
        this.constructor = constructor;
        this.rows = rows;
    }

    /** A table without commands. */
    public static <D> CommandTable<D> of(BiFunction<BrokerView, CommandContext, D> constructor) {
        return new CommandTable<>(constructor, List.of());
    }

    /** This table and one more command. */
    public <C extends Command> CommandTable<D> on(Class<C> kind, BiFunction<D, C, Ruling> method) {
        Row row = new Row(
                kind, (view, context, command) -> method.apply(constructor.apply(view, context), kind.cast(command)));
        return new CommandTable<>(
                constructor, Stream.concat(rows.stream(), Stream.of(row)).toList());
    }

    public Stream<Row> rows() {
        return rows.stream();
    }
}
