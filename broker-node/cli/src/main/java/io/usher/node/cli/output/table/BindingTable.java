package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Binding;
import java.time.Instant;
import java.util.List;

/** Bindings in tables. */
public final class BindingTable {
    private BindingTable() {}

    /** Returns the layout, with times relative to {@code now}. */
    public static TableLayout<Binding> at(Instant now) {
        return new TableLayout<>(
                Binding::getName,
                List.of(
                        Column.of("HOST", binding -> Wording.id(binding.getHost())),
                        Column.of("POOL", binding -> Wording.id(binding.getPool())),
                        Column.of("KIND", binding -> binding.hasUser() ? "user" : "device"),
                        Column.of("OWNER", binding -> binding.hasUser() ? binding.getUser() : binding.getDevice()),
                        Column.of("USED", binding -> Wording.age(binding.getUsedTime(), now) + " ago")));
    }
}
