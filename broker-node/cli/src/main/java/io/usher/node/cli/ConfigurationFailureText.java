package io.usher.node.cli;

import io.usher.node.config.option.ConfigurationException;
import java.util.List;

/** Everything that is wrong with a configuration, in words. */
final class ConfigurationFailureText {
    private ConfigurationFailureText() {}

    static String of(ConfigurationException exception) {
        List<String> complaints = exception.complaints();
        String count = complaints.size() == 1 ? "an error" : complaints.size() + " errors";
        StringBuilder text = new StringBuilder("error: the configuration has " + count
                + "; nothing was started; correct what is listed below; 'usher config sample "
                + exception.command() + "' explains every option");
        complaints.forEach(
                complaint -> text.append(System.lineSeparator()).append("  ").append(complaint));
        return text.toString();
    }
}
