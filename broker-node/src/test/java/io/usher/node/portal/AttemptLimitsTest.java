package io.usher.node.portal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import com.google.common.net.InetAddresses;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AttemptLimitsTest {
    private final AtomicLong now = new AtomicLong();
    private final AttemptLimits limits = new AttemptLimits(new Ticker() {
        @Override
        public long read() {
            return now.get();
        }
    });

    @Test
    void aNameIsLimitedInAllItsSpellingsAndFromAllAddressesUntilTheWindowIsOver() {
        List<String> spellings = List.of("vera", "VERA", "CORP\\vera", "vera@corp.example", "ve\u00adra ");
        spellings.forEach(name -> begin(name, "10.0.0." + spellings.indexOf(name)));

        assertRefused("vera", "10.0.0.99");
        assertLetIn("bob", "10.0.0.1");
        now.addAndGet(AttemptLimits.WINDOW.toNanos());
        assertLetIn("vera", "10.0.0.99");
    }

    @Test
    void anAddressIsLimitedWithItsWholeIpv6Network() {
        for (int i = 0; i < AttemptLimits.OF_AN_ADDRESS; i++) {
            begin("user" + i, "2001:db8::" + Integer.toHexString(i));
        }

        assertRefused("another", "2001:db8::ffff");
        assertLetIn("another", "2001:db8:0:1::1");
    }

    @Test
    void rightPasswordsDoNotCount() {
        for (int i = 0; i < AttemptLimits.OF_AN_ADDRESS; i++) {
            begin("vera", "10.0.0.1").giveBack();
        }

        assertLetIn("vera", "10.0.0.1");
    }

    private AttemptLimits.Attempt begin(String name, String address) {
        return limits.begin(name, InetAddresses.forString(address));
    }

    private void assertLetIn(String name, String address) {
        assertThatCode(() -> begin(name, address)).doesNotThrowAnyException();
    }

    private void assertRefused(String name, String address) {
        assertThatThrownBy(() -> begin(name, address)).hasMessageContaining("too many wrong passwords");
    }
}
