package io.usher.node.cli.security;

import com.google.common.base.Splitter;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.option.Fields;
import io.usher.proto.v1.SecuritySettings;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of 'usher security update' about second factors. */
final class SecondFactorOptions {

    @Option(
            names = "--second-factor",
            paramLabel = "MODE",
            converter = Mode.class,
            description = "required: users need an authenticator app or a passkey to reach a desktop or the"
                    + " console. off: they do not.")
    private Optional<String> mode = Optional.empty();

    @Option(
            names = "--enroll-until",
            paramLabel = "DATE",
            converter = End.class,
            description = "Until when users may enroll their first factor without a link: a date such as"
                    + " 2027-03-01 (00:00 UTC), now, or always.")
    private Optional<Timestamp> enrollUntil = Optional.empty();

    @Option(
            names = "--second-factor-exempt",
            paramLabel = "NETWORKS",
            description = "Networks whose clients need no second factor, separated by commas; '' for none.")
    private Optional<String> networks = Optional.empty();

    @Option(
            names = "--second-factor-claims",
            paramLabel = "CLAIMS",
            description = "Claims of an OIDC provider that each count as a second factor, such as"
                    + " amr=mfa,acr=gold; '' for none.")
    private Optional<String> claims = Optional.empty();

    void addTo(Fields fields, SecuritySettings.Builder settings) {
        fields.set("second_factor_required", mode.map("required"::equals), settings::setSecondFactorRequired)
                .set("enroll_end_time", enrollUntil, end -> {
                    if (!end.equals(Timestamp.getDefaultInstance())) {
                        settings.setEnrollEndTime(end);
                    }
                })
                .set(
                        "second_factor_exempt_networks",
                        networks.map(SecondFactorOptions::items),
                        settings::addAllSecondFactorExemptNetworks)
                .set(
                        "second_factor_claims",
                        claims.map(SecondFactorOptions::items),
                        settings::addAllSecondFactorClaims);
    }

    private static List<String> items(String text) {
        return Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text);
    }

    static final class Mode implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (!List.of("required", "off").contains(value)) {
                throw new TypeConversionException("expected required or off, found '" + value + "'");
            }
            return value;
        }
    }

    /** Gives the default instance for no end. */
    static final class End implements ITypeConverter<Timestamp> {
        @Override
        public Timestamp convert(String value) {
            try {
                return switch (value) {
                    case "always" -> Timestamp.getDefaultInstance();
                    case "now" -> Timestamps.fromMillis(System.currentTimeMillis());
                    default ->
                        Timestamps.fromSeconds(Math.max(
                                1,
                                LocalDate.parse(value)
                                        .atStartOfDay(ZoneOffset.UTC)
                                        .toEpochSecond()));
                };
            } catch (DateTimeParseException e) {
                throw new TypeConversionException(
                        "expected a date such as 2027-03-01, now or always, found '" + value + "'");
            }
        }
    }
}
