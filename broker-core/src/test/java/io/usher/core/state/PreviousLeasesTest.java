package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.FoundSite;
import io.usher.core.command.UpdateSite;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.pool.ClientZone;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.UserLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreviousLeasesTest {

    private final Broker broker = Broker.empty();
    private long minute;

    @Test
    void tellsTheLongestLostAfterUnderWhichALeaseMayStillRun() {
        tell(new FoundSite(new SiteId("lab"), "", lostAfter(60)));
        tell(update(lostAfter(6)));
        tell(update(lostAfter(1)));
        assertThat(lostAfterAt(3)).isEqualTo(Duration.ofMinutes(60));

        assertThat(lostAfterAt(62)).isEqualTo(Duration.ZERO);
    }

    @Test
    void tellsNothingOfOtherChanges() {
        tell(new FoundSite(new SiteId("lab"), "", lostAfter(60)));
        tell(new UpdateSite(Optional.empty(), "Lab", lostAfter(60)));

        assertThat(lostAfterAt(3)).isEqualTo(Duration.ZERO);
    }

    /** What such a site was is too long to be kept as a whole. */
    @Test
    void knowsThemOfASiteWithManyNetworks() {
        List<ClientZone> zones = IntStream.range(0, ClientZone.MAX_ZONES)
                .mapToObj(n -> new ClientZone(new AddressRange("10." + n + ".0.0/16"), "zone-" + n))
                .toList();
        tell(new FoundSite(new SiteId("lab"), "", with(zones, 6)));
        tell(update(with(zones, 1)));

        assertThat(broker.view().security().latestAudit().orElseThrow().former())
                .isEmpty();
        assertThat(lostAfterAt(3)).isEqualTo(Duration.ofMinutes(6));
    }

    /** Commands come a minute apart, the first after a minute. */
    private void tell(Command command) {
        minute++;
        CommandContext context =
                new CommandContext(new LogPosition(minute, 0), at(minute), Optional.empty(), Optional.empty());
        assertThat(broker.apply(context, command).reply()).isInstanceOf(Answer.class);
    }

    private Duration lostAfterAt(long minutes) {
        return PreviousLeases.of(broker.view(), at(minutes)).lostAfter();
    }

    private static LogTime at(long minutes) {
        return LogTime.ZERO.plus(Duration.ofMinutes(minutes));
    }

    private static UpdateSite update(SiteSettings settings) {
        return new UpdateSite(Optional.empty(), "", settings);
    }

    private static SiteSettings lostAfter(int minutes) {
        return with(List.of(), minutes);
    }

    private static SiteSettings with(List<ClientZone> zones, int minutes) {
        return new SiteSettings(
                Duration.ofSeconds(8),
                Duration.ofMinutes(minutes),
                HostPolicy.INHERITED,
                ReconnectMatch.USER,
                UserLimit.NONE,
                zones);
    }
}
