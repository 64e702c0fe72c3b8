package io.usher.node.api.signin;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.net.InetAddresses;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.SignInFailure.Reason;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.RetryDelays;
import io.usher.node.replication.Freshness;
import io.usher.node.signin.AttemptLimits;
import io.usher.node.wire.CallFailures;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The attempts to sign in at all portals of the site, as this broker counts them while it is the primary. They are not
 * replicated, because then anyone could make the site write to its log at will. Thread-safe.
 */
public final class SignInAttempts {
    private static final Logger LOG = LoggerFactory.getLogger(SignInAttempts.class);

    private static final Duration BETWEEN_BATCHES = Duration.ofSeconds(5);
    /** Long enough for an election. */
    private static final Duration TO_WRITE = Duration.ofSeconds(30);

    private static final int REMEMBERED_IDS = 10_000;

    private final Calls calls;
    private final AttemptLimits limits = new AttemptLimits(Ticker.systemTicker());
    private final FailureBatches batches = new FailureBatches(this::write);
    /** Attempts whose failure is in a batch, so that a retry adds nothing. */
    private final Set<String> recorded = Collections.newSetFromMap(CacheBuilder.newBuilder()
            .maximumSize(REMEMBERED_IDS)
            .<String, Boolean>build()
            .asMap());

    /** The known users of attempts in progress: a directory that is down cannot confirm that a name is an account. */
    private final Cache<String, UserName> knownUsers =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED_IDS).build();

    public SignInAttempts(Calls calls) {
        this.calls = calls;
    }

    /** Returns how long the person has to wait; zero if the password may be checked. */
    CompletionStage<Duration> begin(Call call, String id, UserName typed, SignInSource source, String browserSha256) {
        UserName meant = limits.account(typed.value()).map(UserName::new).orElse(typed);
        return call.read(Freshness.STALE, view -> browsers(view, meant)).thenApply(found -> {
            List<KnownBrowser> browsers = found.value();
            Optional<String> known = browsers.stream()
                    .map(KnownBrowser::browserSha256)
                    .filter(browserSha256::equals)
                    .findFirst();
            Duration wait = limits.begin(id, typed.value(), InetAddresses.forString(source.clientAddress()), known);
            Optional<UserName> account = limits.account(typed.value())
                    .map(UserName::new)
                    .or(() -> browsers.stream().map(KnownBrowser::user).findFirst());
            if (wait.isZero()) {
                account.ifPresent(user -> knownUsers.put(id, user));
            } else {
                record(id, account, Reason.TOO_MANY_ATTEMPTS, source);
            }
            return wait;
        });
    }

    private static List<KnownBrowser> browsers(BrokerView view, UserName user) {
        return view.security().knownBrowsers().of(user).stream()
                .filter(browser -> !browser.isOver(view.now()))
                .toList();
    }

    /** @param failure empty if the password was right */
    void finish(String id, Optional<Reason> failure, Optional<UserName> account, SignInSource source) {
        boolean isGuess = failure.map(Reason::general).equals(Optional.of(Reason.WRONG_PASSWORD));
        limits.finish(id, isGuess, account.map(UserName::value));
        Optional<UserName> known = Optional.ofNullable(knownUsers.asMap().remove(id));
        failure.ifPresent(
                reason -> record(id, reason == Reason.UNAVAILABLE ? account.or(() -> known) : account, reason, source));
    }

    void unlock(UserName user) {
        limits.unlock(user.value());
    }

    private void record(String id, Optional<UserName> account, Reason reason, SignInSource source) {
        if (recorded.add(id)) {
            batches.add(account, reason, source);
        }
    }

    private CompletionStage<?> write(RecordSignInFailures batch) {
        return calls.open(TO_WRITE)
                .submit(batch, "")
                .exceptionally(failure -> {
                    LOG.warn(
                            "failed sign-ins may be missing from the access record: {}",
                            CallFailures.plainText(failure));
                    return null;
                })
                .thenCompose(written -> RetryDelays.after(BETWEEN_BATCHES));
    }
}
