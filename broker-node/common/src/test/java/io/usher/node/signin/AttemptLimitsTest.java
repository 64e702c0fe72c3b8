package io.usher.node.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import com.google.common.net.InetAddresses;
import io.usher.node.testing.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AttemptLimitsTest {
    private static final String HOME = "192.0.2.1";
    private static final String ELSEWHERE = "192.0.2.2";

    private final AtomicLong now = new AtomicLong(-1_000_000_000_000L);
    private final AttemptLimits limits = new AttemptLimits(new Ticker() {
        @Override
        public long read() {
            return now.get();
        }
    });

    @Test
    void everySpellingCountsAsOneNameAndOnlyAtItsAddress() {
        List.of("VERA", "a\\b1\\vera", "a\\b2\\vera@corp.example", "ve\u00adra ", "c\\vera@x\\1")
                .forEach(name -> assertThat(fail(name, ELSEWHERE)).isZero());

        assertThat(fail("vera", ELSEWHERE)).isEqualTo(AttemptLimits.PERIOD);
        assertThat(fail("c\\vera@x\\2", ELSEWHERE)).isPositive();
        assertThat(fail("vera", HOME)).isZero();
        assertThat(fail("bob", ELSEWHERE)).isZero();
        pass(AttemptLimits.PERIOD);
        assertThat(fail("vera", ELSEWHERE)).isZero();
    }

    @Test
    void randomDomainsGiveNoFreshCounter() {
        long seed = Seeds.first();
        Random random = new Random(seed);
        failFiveTimes("vera", HOME);
        for (int i = 0; i < 1_000; i++) {
            String noise = random.ints(1 + random.nextInt(20), 0, 9)
                    .mapToObj(n -> "aZ1\\@. é\uff3c".substring(n, n + 1))
                    .collect(Collectors.joining());
            String name = random.nextBoolean() ? "x" + noise + "\\vera" : "corp\\vera@" + noise.replace("@", "");
            assertThat(fail(name, HOME)).as("%s, seed %d", name, seed).isPositive();
        }
    }

    @Test
    void oneAddressNeverDelaysTheOwner() {
        for (int minute = 0; minute < 600; minute++) {
            IntStream.range(0, minute == 0 ? 1 : minute < 14 ? 0 : 6).forEach(i -> fail("vera", ELSEWHERE));
            assertThat(succeed("vera", HOME)).as("minute %d", minute).isZero();
            pass(Duration.ofMinutes(1));
        }
    }

    @Test
    void manyAddressesMeetADelayThatDoublesAndLevelsOff() {
        IntStream.range(0, 11)
                .forEach(i -> assertThat(fail("vera", "10.0.0." + i)).isZero());
        for (int seconds : List.of(1, 2, 4, 8)) {
            assertThat(fail("vera", "10.0.1." + seconds)).isEqualTo(Duration.ofSeconds(seconds));
            pass(Duration.ofSeconds(seconds));
            assertThat(fail("vera", "10.0.1." + seconds)).isZero();
        }

        int guesses = 0;
        for (long end = now.get() + Duration.ofDays(1).toNanos(); now.get() < end; guesses++) {
            Duration wait = fail("vera", "10.1.0." + guesses % 250);
            assertThat(wait).isLessThan(Duration.ofMinutes(5));
            pass(wait);
            guesses -= wait.isZero() ? 0 : 1;
        }
        assertThat(guesses).isLessThan(500);
    }

    @Test
    void aKnownBrowserHasItsOwnCountAndNoMore() {
        failFiveTimes("vera", HOME);
        IntStream.range(0, 20).forEach(i -> fail("vera", "10.0.0." + i));
        IntStream.range(0, AttemptLimits.OF_AN_ADDRESS).forEach(i -> fail("user" + i, HOME));

        for (int i = 0; i < AttemptLimits.OF_NAME_AND_ADDRESS; i++) {
            assertThat(begin("try" + i, "vera", HOME, Optional.of("laptop"))).isZero();
        }
        assertThat(begin("one more", "vera", HOME, Optional.of("laptop"))).isPositive();
    }

    @Test
    void anAddressIsLimitedWithItsWholeIpv6Network() {
        IntStream.range(0, AttemptLimits.OF_AN_ADDRESS).forEach(i -> fail("user" + i, "2001:db8::" + i));

        assertThat(fail("vera", "2001:db8::ffff")).isEqualTo(AttemptLimits.ADDRESS_PERIOD);
        assertThat(fail("vera", "2001:db8:0:1::1")).isZero();
    }

    @Test
    void attemptsInFlightCountOnceEachAndARightPasswordIsRefundedOnce() {
        IntStream.range(0, 10)
                .forEach(i -> assertThat(begin("try" + i / 2, "vera", HOME, Optional.empty()))
                        .isZero());
        assertThat(fail("vera", HOME)).isPositive();

        limits.finish("try0", false, Optional.of("vera"));
        limits.finish("try0", false, Optional.of("vera"));

        assertThat(fail("vera", HOME)).isZero();
        assertThat(fail("vera", HOME)).isPositive();
    }

    @Test
    void anAliasCountsAsItsAccountAndIsUnlockedWithIt() {
        for (int i = 0; i < AttemptLimits.OF_NAME_AND_ADDRESS; i++) {
            begin("try" + i, "vera.lind@corp.example", HOME, Optional.empty());
            limits.finish("try" + i, true, Optional.of("vera"));
        }
        failFiveTimes("bob", HOME);
        assertThat(fail("vera", HOME)).isPositive();
        assertThat(limits.account("Vera.Lind@corp.example")).contains("vera");
        assertThat(limits.account("vera.lind@other.example")).isEmpty();

        limits.unlock("CORP\\Vera");

        assertThat(fail("vera.lind@corp.example", HOME)).isZero();
        assertThat(fail("bob", HOME)).isPositive();
    }

    private void failFiveTimes(String name, String address) {
        IntStream.range(0, AttemptLimits.OF_NAME_AND_ADDRESS)
                .forEach(i -> assertThat(fail(name, address)).isZero());
    }

    private Duration fail(String name, String address) {
        return attempt(name, address, true);
    }

    private Duration succeed(String name, String address) {
        return attempt(name, address, false);
    }

    private Duration attempt(String name, String address, boolean isWrong) {
        String id = UUID.randomUUID().toString();
        Duration wait = begin(id, name, address, Optional.empty());
        limits.finish(id, isWrong, Optional.empty());
        return wait;
    }

    private Duration begin(String id, String name, String address, Optional<String> browser) {
        return limits.begin(id, name, InetAddresses.forString(address), browser);
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }
}
