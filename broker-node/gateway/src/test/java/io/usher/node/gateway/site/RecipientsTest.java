package io.usher.node.gateway.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.tls.TrustSource;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecipientsTest {
    private static final URI FIRST = URI.create("ldaps://dc1");
    private static final URI SECOND = URI.create("ldaps://dc2");
    private static final String OLD = "-----BEGIN CERTIFICATE-----\nb2xk\n-----END CERTIFICATE-----\n";
    private static final String NEW = OLD.replace("b2xk", "bmV3");

    @Test
    void aServerThatWasAddedLaterGetsNothing() {
        Recipients recipients = Recipients.of(List.of(FIRST), Optional.empty());

        assertThat(recipients.among(List.of(SECOND, FIRST))).containsExactly(FIRST);
    }

    @Test
    void aCaThatWasAddedLaterVouchesForNothing() {
        Recipients recipients = Recipients.of(List.of(FIRST), pem(OLD.replace("\n", "\r\n")));

        assertThat(recipients.among(pem(NEW + OLD))).isEqualTo(pem(OLD));
        assertThat(recipients.canVerifyWith(pem(NEW))).isFalse();
        assertThat(recipients.canVerifyWith(Optional.empty())).isFalse();
    }

    @Test
    void theCasOfTheJdkAreStillUsedAfterTheSiteHasSetItsOwn() {
        Recipients recipients = Recipients.of(List.of(FIRST), Optional.empty());

        assertThat(recipients.canVerifyWith(pem(NEW))).isTrue();
        assertThat(recipients.among(pem(NEW))).isEmpty();
    }

    @Test
    void theLargestConfigurationFitsIntoACookieAndStillDiffersFromAnother() {
        List<URI> servers = IntStream.range(0, 64)
                .mapToObj(number -> URI.create("ldaps://dc" + number))
                .toList();

        assertThat(Recipients.of(servers, pem(OLD.repeat(150))).text()).hasSizeLessThan(500);
        assertThat(Recipients.of(servers, pem(OLD))).isNotEqualTo(Recipients.of(servers.subList(0, 63), pem(OLD)));
    }

    private static Optional<TrustSource> pem(String text) {
        return Optional.of(new TrustSource.Inline("ca", text));
    }
}
