package io.usher.node.replication.codec;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.usher.node.replication.codec.FieldCodec.Shape;
import io.usher.node.replication.codec.MessageCodec.Choice;
import io.usher.node.replication.codec.MessageCodec.Part;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects what belongs to one message while {@link Binder} matches it with records. */
final class MessageBinding {

    private final Binder binder;
    private final Descriptor message;
    private final List<Part> parts = new ArrayList<>();
    private final List<FieldCodec> fields = new ArrayList<>();
    private final Set<FieldDescriptor> unbound;
    private @Nullable Choice choice;

    /** Slot 0 is the whole value. */
    private int size = 1;

    MessageBinding(Binder binder, Descriptor message) {
        this.binder = binder;
        this.message = message;
        this.unbound = new HashSet<>(message.getFields());
    }

    MessageCodec bind(Class<?> type) {
        if (type.isRecord()) {
            addRecord(type, 0);
        } else {
            addChoice(message.getOneofs().get(0), 0, type, Shape.ONE);
        }
        if (!unbound.isEmpty()) {
            throw new IllegalStateException(type.getName() + " has no component for " + unbound);
        }
        return new MessageCodec(message.getName(), size, parts, fields, choice);
    }

    private void addRecord(Class<?> type, int slot) {
        RecordComponent[] components = BindingRules.components(type);
        int start = size;
        size += components.length;
        parts.add(new Part(type, slot, start));
        for (int i = 0; i < components.length; i++) {
            addComponent(type, components[i], start + i);
        }
    }

    private void addComponent(Class<?> owner, RecordComponent component, int slot) {
        Shape shape = shape(component.getType());
        Class<?> type = BindingRules.valueType(component);
        FieldDescriptor field = BindingRules.field(message, owner, component);
        if (field != null) {
            addField(field, slot, shape, type, BindingRules.MISSING.get(BindingRules.name(owner, component)));
        } else if (type.isInterface()) {
            addChoice(message.getOneofs().get(0), slot, type, shape);
        } else if (type.isRecord() && shape == Shape.ONE) {
            addRecord(type, slot);
        } else {
            throw new IllegalStateException(
                    message.getFullName() + " has no field for " + BindingRules.name(owner, component));
        }
    }

    private void addField(FieldDescriptor field, int slot, Shape shape, Class<?> type, @Nullable Object missing) {
        if (shape == Shape.ONE && Binder.isWrapper(type, field) && !BindingRules.CONVERSIONS.containsKey(type)) {
            int content = size++;
            parts.add(new Part(type, slot, content));
            addField(field, content, shape, BindingRules.components(type)[0].getType(), missing);
            return;
        }
        if (!unbound.remove(field)) {
            throw new IllegalStateException(field.getFullName() + " has two components in " + type.getName());
        }
        Shape written = shape == Shape.LIST && field.isPacked() ? Shape.PACKED_LIST : shape;
        if (field.isRepeated() != (shape == Shape.LIST)) {
            throw new IllegalStateException(field.getFullName() + " must be repeated where its component is a list");
        }
        fields.add(new FieldCodec(field, slot, written, binder.valueCodec(type, field), missing));
    }

    private void addChoice(OneofDescriptor oneof, int slot, Class<?> type, Shape shape) {
        Map<Class<?>, FieldCodec> choices = new HashMap<>();
        for (Class<?> chosen : BindingRules.records(type).toList()) {
            FieldDescriptor field = BindingRules.field(oneof, chosen);
            unbound.remove(field);
            choices.put(chosen, new FieldCodec(field, slot, shape, binder.valueCodec(chosen, field), null));
        }
        choice = new Choice(slot, shape == Shape.OPTIONAL, choices);
    }

    private static Shape shape(Class<?> component) {
        if (component == List.class) {
            return Shape.LIST;
        } else if (component == OptionalInt.class) {
            return Shape.OPTIONAL_INT;
        }
        return component == Optional.class ? Shape.OPTIONAL : Shape.ONE;
    }
}
