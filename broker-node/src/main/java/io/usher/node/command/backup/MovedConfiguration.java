package io.usher.node.command.backup;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.config.Address;
import io.usher.node.config.option.OptionTypes;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts the configuration of a lost machine to the one that replaces it. It edits the text, so that comments stay.
 *
 * @param from name or IP address of the lost machine
 * @param to that of this one
 */
record MovedConfiguration(String from, String to) {

    /** The broker that the lost one joined is lost too, and this machine may now have its address. */
    private static final Pattern JOIN = Pattern.compile("(?m)(^\\n# Without effect once .*\\n)?^join:.*\\n?");

    String apply(String text) {
        return WrittenConfiguration.changed(
                text, body -> moved(JOIN.matcher(body).replaceAll("")));
    }

    private String moved(String text) {
        if (from.equals(to)) {
            return text;
        }
        String withPorts = replaceValues(
                text,
                Pattern.quote(HostAndPort.fromHost(from).toString()) + ":(\\d{1,5})",
                found -> OptionTypes.ADDRESS.write(new Address(to, Integer.parseInt(found.group(2)))));
        // A name without a port may be an id.
        return InetAddresses.isInetAddress(from)
                ? replaceValues(withPorts, Pattern.quote(from), found -> OptionTypes.HOST.write(to))
                : withPorts;
    }

    /** Replaces whole YAML values, with their quotes. */
    private static String replaceValues(String text, String value, Function<MatchResult, String> replacement) {
        return Pattern.compile("(?<=[\\s\\[,])(['\"]?)" + value + "\\1(?=[\\s\\],}]|$)")
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found)));
    }
}
