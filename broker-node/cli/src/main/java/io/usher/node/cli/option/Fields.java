package io.usher.node.cli.option;

import com.google.protobuf.FieldMask;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Collects the fields that options set, and the mask that names them. For one request. */
public final class Fields {
    private final Set<String> paths = new LinkedHashSet<>();

    /** Sets a field if its option was given. */
    public <T> Fields set(String path, Optional<T> value, Consumer<T> setter) {
        value.ifPresent(given -> {
            setter.accept(given);
            add(path);
        });
        return this;
    }

    /** Adds a field to the mask, with the value that the object has. */
    public void add(String path) {
        paths.add(path);
    }

    public boolean isEmpty() {
        return paths.isEmpty();
    }

    public boolean contains(String path) {
        return paths.contains(path);
    }

    /** The mask of an update, which has to change something. */
    public FieldMask mask(CommandSpec spec) {
        if (paths.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "nothing to change; give at least one option that sets something");
        }
        return FieldMask.newBuilder().addAllPaths(paths).build();
    }
}
