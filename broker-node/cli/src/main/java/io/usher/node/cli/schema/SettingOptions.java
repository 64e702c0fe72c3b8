package io.usher.node.cli.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.image.ImageKind;
import io.usher.node.cli.option.Fields;
import io.usher.node.cli.output.IconText;
import io.usher.node.wire.SettingKey;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** A mixin with an option for each setting of a message. */
@Command
public final class SettingOptions {

    /** Given together with its clear option, any other setting is cleared. */
    private static final Set<String> WINS_OVER_CLEAR = Set.of("blocked_transfers", "domain_aliases");

    private final List<SettingKey> keys;
    private Optional<CommandSpec> command = Optional.empty();

    /** Derives the options of the named fields, or of all if none is named. */
    public SettingOptions(Descriptor type, String... only) {
        this.keys = SettingKey.accepted(type).stream()
                .filter(key -> !key.declared().getCustom())
                .filter(key ->
                        only.length == 0 || List.of(only).contains(key.field().getName()))
                .toList();
    }

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec spec) {
        command = Optional.of(spec);
        for (SettingKey key : keys) {
            // EnvironmentOptions gives a variable only to options with a user object.
            spec.addOption(option(key).userObject(key).build());
            if (!key.declared().getClearOption().isEmpty()) {
                spec.addOption(OptionSpec.builder("--" + key.declared().getClearOption())
                        .type(boolean.class)
                        .initialValue(false)
                        .description("Remove " + (key.field().isRepeated() ? "all values" : "the value") + " of --"
                                + key.option() + ".")
                        .userObject(key)
                        .build());
            }
        }
    }

    private OptionSpec.Builder option(SettingKey key) {
        OptionSpec.Builder option = OptionSpec.builder("--" + key.option());
        String help = SettingHelp.of(key).replace("%", "%%");
        if (key.declared().getNegatable() || key.isAlwaysOn()) {
            return option.type(Boolean.class)
                    .negatable(true)
                    .hidden(key.isAlwaysOn())
                    .description(help);
        }
        option.paramLabel(SettingHelp.valueName(key)).description(help);
        if (key.field().getJavaType() == FieldDescriptor.JavaType.BOOLEAN
                && key.declared().getWordsCount() == 0) {
            return option.type(Boolean.class).arity("1");
        }
        if (key.field().getJavaType() == FieldDescriptor.JavaType.ENUM) {
            option.completionCandidates(SettingReader.words(key));
        }
        option.converters(text -> convert(key, text));
        if (!SettingReader.hasItems(key)) {
            return option.type(Object.class);
        }
        option.type(List.class).auxiliaryTypes(Object.class);
        return ItemSyntax.of(key).filter(ItemSyntax::hasCommas).isPresent()
                ? option.description(help + " Repeat the option for more; they replace all earlier ones.")
                : option.splitRegex(",")
                        .paramLabel(SettingHelp.valueName(key) + ",...")
                        .hideParamSyntax(true)
                        .description(help + " Replaces all earlier values.");
    }

    /** Returns a value or an item; an empty optional stands for none. */
    private Object convert(SettingKey key, String typed) {
        boolean isTextItem = key.field().isRepeated() && key.field().getJavaType() == FieldDescriptor.JavaType.STRING;
        String text = isTextItem ? typed.strip() : typed;
        if (SettingReader.isUnsetWord(key, text)
                || (isTextItem && text.isEmpty() && key.declared().getUnset().equals("none"))) {
            return Optional.empty();
        }
        try {
            Instant now = CommandEnvironment.of(command.orElseThrow()).clock().instant();
            Object value = new SettingReader(now, doubt -> {}).one(key, text);
            if (key.isInherited() && SettingReader.isZeroForUnset(key, value)) {
                throw SettingReader.expected("a whole number of at least 1, or inherit", text);
            }
            return SettingReader.image(key)
                    .<Object>map(kind -> image(kind, text))
                    .orElse(value);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /** A logo is always a file. Names and data URLs of icons go to the brokers, which check them. */
    private static String image(ImageKind kind, String text) {
        if (IconText.isTruncated(text)) {
            throw new IllegalArgumentException(
                    "the PNG is incomplete, as after an interrupted download; save it again");
        }
        return IconText.isFileName(text) || (kind == ImageKind.LOGO && !text.isEmpty())
                ? kind.read(Path.of(text))
                : text;
    }

    /** Sets the fields whose options were given, and returns them. */
    public Fields fill(Message.Builder object) {
        Fields fields = new Fields();
        for (SettingKey key : keys) {
            if (isIgnored(key)) {
                continue;
            }
            fields.set(key.field().getName(), given(key), value -> {
                object.clearField(key.field());
                if (!(value instanceof Optional<?>)) {
                    object.setField(key.field(), value);
                }
            });
        }
        return fields;
    }

    /** Returns the keys that options would turn off, although they are always on. */
    public List<String> ignored() {
        return keys.stream().filter(this::isIgnored).map(SettingKey::name).toList();
    }

    private boolean isIgnored(SettingKey key) {
        return key.isAlwaysOn() && given(key).equals(Optional.of(false));
    }

    private Optional<Object> given(SettingKey key) {
        CommandSpec spec = command.orElseThrow();
        Optional<Object> value = Optional.ofNullable(
                        spec.findOption("--" + key.option()).<Object>getValue())
                // Picocli makes no item of a lone comma.
                .filter(given ->
                        !given.equals(List.of()) || key.declared().getUnset().equals("none"))
                .map(given -> given instanceof List<?> items
                        ? SettingReader.combine(
                                key,
                                items.stream()
                                        .filter(item -> !(item instanceof Optional<?>))
                                        .toList())
                        : given);
        String clear = key.declared().getClearOption();
        boolean isCleared = !clear.isEmpty() && spec.findOption("--" + clear).<Boolean>getValue();
        return isCleared
                        && (value.isEmpty()
                                || !WINS_OVER_CLEAR.contains(key.field().getName()))
                ? Optional.of(Optional.empty())
                : value;
    }
}
