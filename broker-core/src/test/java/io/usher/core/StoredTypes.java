package io.usher.core;

import io.usher.core.command.Command;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionParts;
import io.usher.core.state.StateImage;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the types that the state and the commands consist of. */
final class StoredTypes {

    private StoredTypes() {}

    static Stream<Class<?>> all() {
        return reachableFrom(StateImage.class, Command.class);
    }

    static Stream<Class<?>> reachableFrom(Class<?>... roots) {
        Set<Class<?>> found = new HashSet<>();
        Stream.of(roots).forEach(root -> collect(root, found));
        return found.stream().filter(type -> !type.isInterface());
    }

    /** The components that digests of a type are made of; none for an enum. */
    static Stream<RecordComponent> components(Class<?> type) {
        Class<?> written = type == Session.class ? SessionParts.class : type;
        return written.isRecord() ? Stream.of(written.getRecordComponents()) : Stream.empty();
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
        } else if (type instanceof GenericArrayType array) {
            collect(array.getGenericComponentType(), found);
        } else if (type instanceof Class<?> plain && plain.getName().startsWith("io.usher") && found.add(plain)) {
            components(plain).forEach(part -> collect(part.getGenericType(), found));
            if (plain.isInterface() && plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(kind -> collect(kind, found));
            }
        }
    }
}
