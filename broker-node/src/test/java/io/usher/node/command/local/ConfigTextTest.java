package io.usher.node.command.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.config.AgentConfiguration;
import io.usher.node.broker.config.ServerConfiguration;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.ConfigText;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.Settings;
import io.usher.node.config.option.Sources;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.config.option.YamlText;
import io.usher.node.gateway.config.GatewayConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The sample and the declarations say the same. */
class ConfigTextTest {
    @TempDir
    private Path directory = Path.of("");

    static Stream<Configuration<?>> configurations() {
        return Stream.of(new ServerConfiguration(), new AgentConfiguration(), new GatewayConfiguration());
    }

    private Settings settingsOfSample(Configuration<?> configuration) throws IOException {
        Path file = Files.writeString(directory.resolve("sample.yaml"), ConfigText.sample(configuration));
        return configuration
                .load(new Sources(Optional.of(file), Map.of(), Map.of()))
                .settings();
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void theSampleSetsEveryOptionToItsUsualValue(Configuration<?> configuration) throws IOException {
        for (Settings.Effective<?> value : settingsOfSample(configuration).all()) {
            Option<?> option = value.option();
            if (option.need() == Option.Need.IMPLIED) {
                assertThat(value.place().source()).as(option.key()).isEqualTo(ValueOrigin.Source.DEFAULT);
                assertThat(value.value()).as(option.key()).isEqualTo(option.defaultValue());
            } else if (option.defaultValue().isPresent()) {
                assertThat(value.place().source()).as(option.key()).isEqualTo(ValueOrigin.Source.FILE);
                assertThat(value.value()).as(option.key()).isEqualTo(option.defaultValue());
            } else if (option.need() != Option.Need.OPTIONAL) {
                assertThat(value.text()).as(option.key()).contains(option.example());
            } else {
                assertThat(value.place().source()).as(option.key()).isEqualTo(ValueOrigin.Source.DEFAULT);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void everyExampleOfTheSampleCanBeRead(Configuration<?> configuration) {
        for (Option<?> option : configuration.options()) {
            ConfigErrors complaints = new ConfigErrors();
            RawValue raw = YamlText.value(ValueOrigin.NOWHERE, option.example()).orElseThrow();

            assertThat(option.type().read(option.key(), raw, complaints))
                    .as(option.key())
                    .isPresent();
            assertThat(complaints.isEmpty()).as(option.key()).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void everyOptionSaysWhatItIsForWithinALine(Configuration<?> configuration) {
        assertThat(configuration.options()).allSatisfy(option -> {
            assertThat(option.purpose()).as(option.key()).isNotEmpty();
            assertThat(option.purpose())
                    .as(option.key())
                    .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(90));
        });
    }

    @ParameterizedTest
    @MethodSource("configurations")
    void noTwoOptionsShareAName(Configuration<?> configuration) {
        List<Option<?>> options = configuration.options();

        assertThat(options).extracting(Option::variable).doesNotHaveDuplicates();
        assertThat(options).extracting(Option::flag).doesNotHaveDuplicates();
    }
}
