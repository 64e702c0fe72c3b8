package io.usher.node.api.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.RecordSignInFailures;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInFailure.Reason;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FailureBatchesTest {
    private static final Optional<UserName> VERA = Optional.of(new UserName("vera"));
    private static final SignInSource HOME = new SignInSource("192.0.2.1", "m1");

    private final List<RecordSignInFailures> written = new ArrayList<>();
    private final List<CompletableFuture<Void>> pauses = new ArrayList<>();
    private final FailureBatches batches = new FailureBatches(batch -> {
        written.add(batch);
        pauses.add(new CompletableFuture<>());
        return pauses.get(pauses.size() - 1);
    });

    @Test
    void aFloodMakesOneBatchAndDisplacesNoWrongPasswordOfAnAccount() {
        for (int i = 0; i < 10_001; i++) {
            batches.add(Optional.empty(), Reason.WRONG_PASSWORD, new SignInSource("2001:db8::" + i, "m1"));
        }
        batches.add(VERA, Reason.WRONG_PASSWORD, HOME);
        batches.add(VERA, Reason.WRONG_PASSWORD, HOME);
        assertThat(written).as("the first failure, at once").hasSize(1);

        pauses.get(0).complete(null);

        assertThat(written).hasSize(2);
        assertThat(written.get(1).failures())
                .hasSize(FailureBatches.CHEAP + 1)
                .contains(new SignInFailure(VERA, Reason.WRONG_PASSWORD, HOME, 2));
        assertThat(written.get(1).omitted()).isEqualTo(10_000 - FailureBatches.CHEAP);
    }

    @Test
    void writesNothingWhileNothingFailsAndGoesOnAfterALostBatch() {
        batches.add(VERA, Reason.WRONG_PASSWORD, HOME);
        pauses.get(0).completeExceptionally(new IllegalStateException("lost"));
        assertThat(written).hasSize(1);

        batches.add(VERA, Reason.UNAVAILABLE, HOME);

        assertThat(written).hasSize(2);
    }
}
