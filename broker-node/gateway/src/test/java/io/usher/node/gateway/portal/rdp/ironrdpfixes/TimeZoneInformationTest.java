package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeZoneInformationTest {

    /** A date is month, day of the week, week and hour. Almaty changed its offset once in that year. */
    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin,                     -60, 10 0 5 3,  3 0 5 2, -60",
        "Europe/Dublin,                       0, 10 0 5 2,  3 0 5 1, -60",
        "America/New_York,                  300, 11 0 1 2,  3 0 2 2, -60",
        "Australia/Lord_Howe,              -630,  4 0 1 2, 10 0 1 2, -30",
        "Asia/Calcutta,                    -330,  0 0 0 0,  0 0 0 0,   0",
        "Asia/Almaty,                      -300,  0 0 0 0,  0 0 0 0,   0",
        "America/Argentina/ComodRivadavia,  180,  0 0 0 0,  0 0 0 0,   0"
    })
    void describesTheCurrentYear(ZoneId zone, int bias, String standard, String daylight, int daylightBias) {
        Buffer encoded =
                TimeZoneInformation.encode(Instant.parse("2024-07-01T00:00:00Z").atZone(zone));

        assertThat(encoded.length()).isEqualTo(172);
        assertThat(encoded.getIntLE(0)).isEqualTo(bias);
        assertThat(encoded.getShortLE(66)).as("the end of the name").isZero();
        assertThat(date(encoded, 68)).isEqualTo(standard);
        assertThat(date(encoded, 152)).isEqualTo(daylight);
        assertThat(encoded.getIntLE(168)).isEqualTo(daylightBias);
    }

    private static String date(Buffer encoded, int start) {
        return IntStream.rangeClosed(1, 4)
                .mapToObj(field -> String.valueOf(encoded.getShortLE(start + 2 * field)))
                .collect(Collectors.joining(" "));
    }
}
