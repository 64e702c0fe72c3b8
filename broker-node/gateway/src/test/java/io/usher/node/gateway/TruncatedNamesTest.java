package io.usher.node.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TruncatedNamesTest {
    private static final InetAddress ROOM = InetAddresses.forString("192.0.2.1");
    private static final String CUT = "class2026";

    private final List<Runnable> later = new ArrayList<>();
    private TruncatedNames.Known known = TruncatedNames.Known.NOBODY;
    private long seconds;
    private final TruncatedNames names = new TruncatedNames(
            user -> CompletableFuture.completedFuture(known), later::add, () -> TimeUnit.SECONDS.toNanos(seconds));

    private TruncatedNames.Guest arrive(InetAddress client) {
        TruncatedNames.Guest guest = asking(client).toCompletableFuture().join();
        guest.answered(true);
        return guest;
    }

    private CompletionStage<TruncatedNames.Guest> asking(InetAddress client) {
        return names.guest(CUT, client);
    }

    @Test
    void takesNamesOfNineCharactersAloneForCut() {
        assertThat(TruncatedNames.mayBeCut("class2026")).isTrue();
        assertThat(TruncatedNames.mayBeCut("CORP\\alic")).isTrue();
        assertThat(TruncatedNames.mayBeCut("class2026-01")).isFalse();
        assertThat(TruncatedNames.mayBeCut("alice")).isFalse();
    }

    @Test
    void tellsPeopleApartWhoSendTheSame() {
        assertThat(arrive(ROOM).name()).isEqualTo(CUT);
        assertThat(arrive(ROOM).name()).isEqualTo(CUT + "~192.0.2.1");
        assertThat(arrive(ROOM).name()).isEqualTo(CUT + "~192.0.2.1~2");
        assertThat(arrive(InetAddresses.forString("2001:db8::7")).name()).isEqualTo(CUT + "~2001:db8:0:0:0:0:0:7");
    }

    @Test
    void waitsForTheAnswerToTheFirstAndThenTellsOthersApart() {
        TruncatedNames.Guest first = asking(ROOM).toCompletableFuture().join();
        var second = asking(ROOM).toCompletableFuture();
        assertThat(second).isNotDone();

        first.answered(true);

        assertThat(second.join().name()).isEqualTo(CUT + "~192.0.2.1");
    }

    @Test
    void letsNobodyPassARuleThatKeepsTheNameOut() {
        TruncatedNames.Guest first = asking(ROOM).toCompletableFuture().join();
        var second = asking(ROOM).toCompletableFuture();

        first.answered(false);

        assertThat(second.join().name()).isEqualTo(CUT);
        second.join().answered(false);
        assertThat(arrive(ROOM).name()).isEqualTo(CUT);
    }

    @Test
    void takesANameForWholeUnderWhichThereIsADesktop() {
        arrive(ROOM);
        known = TruncatedNames.Known.DESKTOP;

        assertThat(arrive(ROOM).name()).isEqualTo(CUT);
        assertThat(arrive(InetAddresses.forString("192.0.2.2")).name()).isEqualTo(CUT);
    }

    @Test
    void heedsPeopleWhoCameThroughOtherGateways() {
        known = TruncatedNames.Known.SOMEBODY;

        assertThat(arrive(ROOM).name()).isEqualTo(CUT + "~192.0.2.1");
    }

    @Test
    void bringsWhoeverStayedForAWhileBackUnderTheSameName() {
        arrive(ROOM);
        TruncatedNames.Guest second = arrive(ROOM);
        known = TruncatedNames.Known.SOMEBODY;
        seconds = 60;
        second.left(true);

        assertThat(arrive(ROOM).name()).isEqualTo(second.name());
        assertThat(arrive(ROOM).name()).as("it is taken again").isEqualTo(CUT + "~192.0.2.1~2");
        later.forEach(Runnable::run);
        assertThat(arrive(ROOM).name()).as("still").isEqualTo(CUT + "~192.0.2.1~3");
    }

    @Test
    void forgetsWhoeverLeftWhenNoSeatIsHeldAnyMore() {
        arrive(ROOM).left(true);
        assertThat(arrive(ROOM).name()).isEqualTo(CUT + "~192.0.2.1");

        later.forEach(Runnable::run);

        assertThat(arrive(ROOM).name()).isEqualTo(CUT);
    }
}
