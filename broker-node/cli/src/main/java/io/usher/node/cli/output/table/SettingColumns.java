package io.usher.node.cli.output.table;

import com.google.common.collect.MoreCollectors;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.IconText;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.SettingDeclaration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Derives the columns of a message's settings from their declarations. */
public final class SettingColumns<T extends Message> {

    private final List<SettingKey> keys;

    public SettingColumns(Descriptor type) {
        this.keys = SettingKey.of(type);
    }

    /** Returns the column of the setting with this heading, for every table. */
    public Column<T> of(String head) {
        SettingKey key = keys.stream().filter(one -> one.column().equals(head)).collect(MoreCollectors.onlyElement());
        return Column.of(head, object -> cell(key, object));
    }

    /** The same for the wide table. */
    public Column<T> wide(String head) {
        return new Column<>(head, true, of(head).cell());
    }

    /** Returns a layout that shows a single object with these columns, and with any other setting that it has. */
    public TableLayout<T> layout(Function<T, String> name, List<Column<T>> columns) {
        List<String> heads = columns.stream().map(Column::head).toList();
        return new TableLayout<>(
                name,
                columns,
                keys.stream()
                        .filter(key ->
                                !heads.contains(key.column()) && !key.declared().getCustom())
                        .map(key ->
                                Column.<T>of(key.column(), object -> isDefault(key, object) ? "" : cell(key, object)))
                        .toList());
    }

    private static boolean isDefault(SettingKey key, Message object) {
        return key.valueIn(object).equals(key.unset())
                || cell(key, object).equals(key.declared().getDefault());
    }

    private static String cell(SettingKey key, Message object) {
        Object value = key.valueIn(object);
        if (value.equals(key.unset()) && key.declared().getUnset().equals("inherit")) {
            return value instanceof EnumValueDescriptor && key.isInherited() ? "inherit" : "";
        }
        if (value instanceof List<?> items) {
            return items.stream().map(item -> text(key, item)).collect(Collectors.joining(","));
        }
        return text(key, value);
    }

    private static String text(SettingKey key, Object value) {
        SettingDeclaration declared = key.declared();
        if (value instanceof Optional<?>) {
            return declared.getUnset().equals("never") ? "never" : "";
        }
        if (value instanceof Boolean isOn) {
            return (declared.getWordsCount() > 0 ? declared.getWordsList() : List.of("no", "yes")).get(isOn ? 1 : 0);
        }
        if (value instanceof Duration time) {
            return declared.getZero().isEmpty() ? Wording.span(time) : Wording.timeout(true, time);
        }
        if (value instanceof Timestamp time) {
            return Wording.time(time);
        }
        if (value instanceof EnumValueDescriptor word) {
            return word.getIndex() < 0 ? "unknown" : Wording.word(word);
        }
        if (value instanceof String text) {
            return key.isReference() ? Wording.id(text) : IconText.readable(text);
        }
        if (!value.equals(0) || declared.getZero().isEmpty()) {
            return value.toString();
        }
        return declared.getZero().equals("automatic") ? "automatic" : "none";
    }
}
