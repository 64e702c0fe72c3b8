package io.usher.node.config.option;

import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import io.usher.core.model.AddressRange;
import io.usher.node.config.Address;
import io.usher.node.config.DurationText;
import io.usher.node.config.SizeText;
import io.usher.node.telemetry.LogThreshold;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The types that options have. */
public final class OptionTypes {
    private static final Pattern IDENTIFIER = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?");

    private static final Pattern IDENTITY =
            Pattern.compile("(cn|ou|o|dns|uri|email|oidc|oidc-group|oidc-sub):\\P{Cntrl}{1,240}");

    private static final Pattern NAME_FORM = Pattern.compile("\\P{Cntrl}{1,200}");
    /** Texts that need no quotes anywhere in YAML. */
    private static final Pattern PLAIN = Pattern.compile("[\\w/.][\\w/.@%+=~-]*(:\\d+)?");

    /** Texts that a shell would expand. */
    private static final Pattern FOR_A_SHELL = Pattern.compile("~.*|\\$[A-Za-z_{].*|.*\\$\\{.*");

    private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "[::1]");

    public static final OptionType<String> IDENTIFIER_TEXT = new ScalarType<>(
            "ID",
            "1 to 63 characters of a-z, 0-9, and '-' or '.' except at either end",
            OptionTypes::identifier,
            id -> id);

    public static final OptionType<Address> ADDRESS = new ScalarType<>(
            "HOST:PORT",
            "host:port, such as 127.0.0.1:7400",
            OptionTypes::address,
            address -> plain(address.toString()));

    public static final String HOST_FORM =
            "an IP address or a host name of at most 64 ASCII characters, such as desktops.example.net";

    /** A name that a certificate can have. */
    public static final OptionType<String> HOST = text("HOST", HOST_FORM, OptionTypes::isHost);

    public static final OptionType<AddressRange> NETWORK = new ScalarType<>(
            "NETWORK",
            "an address or a network, such as 10.0.0.5 or 10.1.0.0/24",
            AddressRange::new,
            network -> quoted(network.toString()));

    public static final OptionType<Path> FILE = path("FILE", "the path of a file");

    public static final OptionType<Path> DIRECTORY = path("DIRECTORY", "the path of a directory");

    public static final OptionType<Boolean> BOOLEAN =
            new ScalarType<>("true|false", "true or false", OptionTypes::yesOrNo, value -> Boolean.toString(value));

    public static final OptionType<LogThreshold> LOG_LEVEL = choice("LEVEL", LogThreshold.class);

    /** Identities that a caller can prove, each KIND:NAME. */
    public static final OptionType<List<String>> IDENTITIES = new ListType<>(new ScalarType<>(
            "IDENTITY",
            "a kind and a name, such as cn:alice, ou:administrators or dns:host",
            OptionTypes::identity,
            OptionTypes::quoted));

    /** The address of a token issuer, as its tokens name it. */
    public static final OptionType<URI> ISSUER = new ScalarType<>(
            "URI", "an https URL (or http on loopback) without a query", OptionTypes::issuer, URI::toString);

    /** A short name. */
    public static final OptionType<String> NAME =
            new ScalarType<>("NAME", "a name of 1 to 200 characters", OptionTypes::name, OptionTypes::quoted);

    /** A program with its arguments, one item each. */
    public static final OptionType<List<String>> COMMAND =
            new ListType<>(new ScalarType<>("WORD", "a program or an argument", text -> text, OptionTypes::quoted));

    private OptionTypes() {}

    /** Texts of one line that have a certain form. */
    public static OptionType<String> text(String label, String expected, Predicate<String> isValid) {
        return new ScalarType<>(label, expected, text -> valid(name(text), isValid), OptionTypes::quoted);
    }

    /** A value that a parser reads from one text and that is written as its {@code toString()}, in quotes. */
    public static <T> OptionType<T> parsed(String label, String expected, Function<String, T> parser) {
        return new ScalarType<>(label, expected, parser, value -> quoted(value.toString()));
    }

    /** Addresses of a certain form. */
    public static OptionType<URI> uri(String expected, Predicate<URI> isValid) {
        return new ScalarType<>(
                "URI",
                expected,
                text -> valid(URI.create(TypedText.normalize(text)), isValid),
                uri -> quoted(uri.toString()));
    }

    private static <T> T valid(T value, Predicate<T> isValid) {
        if (!isValid.test(value)) {
            throw new IllegalArgumentException("another form");
        }
        return value;
    }

    /** Durations within an inclusive range. */
    public static OptionType<Duration> duration(Duration min, Duration max) {
        String expected = "a duration of " + DurationText.format(min) + " to " + DurationText.format(max)
                + " with its unit, such as 500ms, 5s or 1h";
        return new ScalarType<>(
                "DURATION", expected, text -> inRange(DurationText.parse(text), min, max), DurationText::format);
    }

    /** Sizes within an inclusive range. */
    public static OptionType<Long> bytes(long min, long max) {
        String expected = "a size of " + SizeText.format(min) + " to " + SizeText.format(max)
                + " with its unit, such as 64KiB or 4MiB";
        return new ScalarType<>("SIZE", expected, text -> inRange(SizeText.parse(text), min, max), SizeText::format);
    }

    /** Integers within an inclusive range. */
    public static OptionType<Long> number(long min, long max) {
        return new ScalarType<>(
                "N",
                "a number of " + min + " to " + max,
                text -> inRange(Long.valueOf(text), min, max),
                value -> Long.toString(value));
    }

    /** The constants of an enum, in lower case. */
    public static <E extends Enum<E>> OptionType<E> choice(String label, Class<E> type) {
        List<E> constants = Arrays.asList(type.getEnumConstants());
        List<String> words = constants.stream().map(OptionTypes::word).toList();
        return new ScalarType<>(
                label,
                "one of " + String.join(", ", words),
                text -> constants.get(indexOf(words, text)),
                OptionTypes::word);
    }

    private static int indexOf(List<String> words, String text) {
        int index = words.indexOf(text.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new IllegalArgumentException("unknown word");
        }
        return index;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Others could not know a port that the system chooses, so 0 is not allowed here. */
    public static Address address(String text) {
        Address address = Address.parse(text);
        if (address.port() == 0) {
            throw new IllegalArgumentException("no port");
        }
        return address;
    }

    public static String identifier(String text) {
        if (!IDENTIFIER.matcher(text).matches()) {
            throw new IllegalArgumentException("no identifier");
        }
        return text;
    }

    public static boolean isHost(String text) {
        return text.matches("[A-Za-z0-9.:-]{1,64}")
                && (InetAddresses.isInetAddress(text) || (InternetDomainName.isValid(text) && !text.endsWith(".")));
    }

    private static URI issuer(String text) {
        URI uri = URI.create(TypedText.normalize(text));
        boolean isSafe = "https".equals(uri.getScheme())
                || ("http".equals(uri.getScheme()) && LOOPBACK.contains(String.valueOf(uri.getHost())));
        if (!isSafe || uri.getHost() == null || uri.getQuery() != null || uri.getFragment() != null) {
            throw new IllegalArgumentException("no issuer");
        }
        return uri;
    }

    private static String name(String text) {
        if (!NAME_FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("no name");
        }
        return text;
    }

    private static String identity(String text) {
        if (!IDENTITY.matcher(text).matches()) {
            throw new IllegalArgumentException("no identity");
        }
        return text;
    }

    private static OptionType<Path> path(String label, String expected) {
        return new ScalarType<>(
                label,
                expected + ", written out, since '~' and '$HOME' are not expanded here",
                OptionTypes::path,
                path -> plain(path.toString()));
    }

    private static Path path(String text) {
        if (text.contains("\n") || FOR_A_SHELL.matcher(text).matches()) {
            throw new IllegalArgumentException("no path");
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("no path", e);
        }
    }

    private static boolean yesOrNo(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("neither");
        };
    }

    /** In quotes only where YAML would read it as something else, such as an IPv6 address as a list. */
    private static String plain(String text) {
        return PLAIN.matcher(text).matches() ? text : quoted(text);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static <T extends Comparable<T>> T inRange(T value, T min, T max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException("out of range");
        }
        return value;
    }
}
