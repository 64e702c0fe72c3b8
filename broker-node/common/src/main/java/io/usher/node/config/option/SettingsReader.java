package io.usher.node.config.option;

import io.usher.node.files.SavedText;
import io.usher.node.files.UnreadableTextException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads options from file, environment and command line, and reports every error. */
public final class SettingsReader {
    private final List<Option<?>> options;
    private final Sources sources;
    private final ConfigErrors complaints;

    public SettingsReader(List<Option<?>> options, Sources sources, ConfigErrors complaints) {
        this.options = List.copyOf(options);
        this.sources = sources;
        this.complaints = complaints;
    }

    public Settings read() {
        Map<String, RawValue> file = sources.file().map(this::file).orElse(Map.of());
        List<Settings.Effective<?>> values = new ArrayList<>();
        for (Option<?> option : options) {
            values.add(effective(option, file));
        }
        return new Settings(values);
    }

    private Map<String, RawValue> file(Path path) {
        ValueOrigin place = new ValueOrigin(ValueOrigin.Source.FILE, path.toString());
        try {
            return new KeyTree(options, complaints)
                    .flatten(YamlText.documents(
                            path.toString(), SavedText.read(path), YamlText.Author.PERSON, complaints));
        } catch (UnreadableTextException e) {
            complaints.unreadable(new ValueOrigin(ValueOrigin.Source.FILE, path + ":" + e.line()), e.problem());
        } catch (NoSuchFileException e) {
            complaints.unreadable(place, "file not found; create it with 'usher config sample', or name another");
        } catch (AccessDeniedException e) {
            complaints.unreadable(place, "user " + System.getProperty("user.name") + " may not read this file");
        } catch (IOException e) {
            complaints.unreadable(place, "the file cannot be read: " + e.getMessage());
        }
        return Map.of();
    }

    private <T> Settings.Effective<T> effective(Option<T> option, Map<String, RawValue> file) {
        Optional<RawValue> given = given(option, file);
        if (given.isPresent()) {
            RawValue raw = given.get();
            return new Settings.Effective<>(option, option.type().read(option.key(), raw, complaints), raw.place());
        }
        if (option.need() == Option.Need.REQUIRED) {
            complaints.missing(option.key(), option.howToSet());
        }
        return new Settings.Effective<>(option, option.defaultValue(), ValueOrigin.NOWHERE);
    }

    private Optional<RawValue> given(Option<?> option, Map<String, RawValue> file) {
        String flag = sources.flags().get(option.key());
        if (flag != null) {
            return Optional.of(new RawValue.Scalar(new ValueOrigin(ValueOrigin.Source.FLAG, option.flag()), flag));
        }
        String variable = sources.environment().get(option.variable());
        if (variable != null) {
            return Optional.of(
                    new RawValue.Scalar(new ValueOrigin(ValueOrigin.Source.ENVIRONMENT, option.variable()), variable));
        }
        return Optional.ofNullable(file.get(option.key()));
    }
}
