package io.usher.node.gateway.site;

import com.google.common.base.Stopwatch;
import com.google.common.base.Ticker;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.oidc.OidcClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tries the directory and the identity provider regularly, so that an outage is known before users call. */
public final class SignInChecks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SignInChecks.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** Each wrong password counts towards a lockout of the search account. */
    private static final Duration AFTER_REJECTION = Duration.ofMinutes(15);

    private final Supplier<SignInMethods> methods;
    private final Stopwatch sinceCheck;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("sign-in-checks", true));

    private SignInMethods checked = SignInMethods.NONE;
    private volatile List<Condition> conditions = List.of();

    public SignInChecks(Supplier<SignInMethods> methods, Ticker ticker) {
        this.methods = methods;
        this.sinceCheck = Stopwatch.createStarted(ticker);
    }

    public void start() {
        var _ = timer.scheduleWithFixedDelay(this::checkIfDue, 1, 1, TimeUnit.SECONDS);
    }

    /** Returns the result of the latest check. Thread-safe. */
    public List<Condition> conditions() {
        return conditions;
    }

    /** New settings are checked at once. Blocks. */
    void checkIfDue() {
        SignInMethods present = methods.get();
        if (present.equals(checked) && sinceCheck.elapsed().compareTo(interval()) < 0) {
            return;
        }
        checked = present;
        try {
            List<Condition> found = check(present);
            found.stream().filter(one -> !conditions.contains(one)).forEach(one -> LOG.warn("{}", one.text()));
            conditions = found;
        } catch (RuntimeException e) {
            // The timer would silently run no further check.
            LOG.error("could not check the sign-in methods", e);
        }
        sinceCheck.reset().start();
    }

    private Duration interval() {
        if (conditions.stream().anyMatch(one -> one.type() == ConditionType.DIRECTORY_ACCOUNT_REJECTED)) {
            return AFTER_REJECTION;
        }
        return conditions.stream().allMatch(one -> one.type() == ConditionType.SECURITY_SETTINGS)
                ? INTERVAL
                : AFTER_FAILURE;
    }

    private static List<Condition> check(SignInMethods methods) {
        List<Condition> found =
                new ArrayList<>(methods.directory().map(Directory::problems).orElse(List.of()));
        methods.provider()
                .flatMap(OidcClient::problem)
                .map(cause -> new Problem(cause, "run 'usher site config test sign-in.oidc'"))
                .ifPresent(text -> found.add(ConditionType.IDENTITY_PROVIDER_UNAVAILABLE.of(text)));
        methods.provider()
                .ifPresent(client -> found.addAll(ConditionType.SECURITY_SETTINGS.ofEach(client.weaknesses())));
        return List.copyOf(found);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
