package io.usher.node.notice;

import com.google.common.base.Throwables;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Queues;
import io.usher.core.model.Identifier;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.api.siteconfig.BrokerSections.Step;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.MailSection;
import io.usher.node.siteconfig.section.WebhookSection;
import java.net.ProxySelector;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A receiver that a section of the site's configuration describes. Reads the section for each message. Thread-safe. */
public final class SiteTarget implements Receiver {

    private static final String NOT_SET = "no target is set; set mail.server or webhook.url with 'usher site config'";

    /** As many as the site keeps. */
    private static final int REMEMBERED = 1_000;

    /** What the log takes as the reason of a failure. */
    private static final int MAX_PROBLEM = 200;

    private static final Logger LOG = LoggerFactory.getLogger(SiteTarget.class);

    private final ConfigSection section;
    private final Function<ConfigSection, CompletionStage<ConfigValues>> store;
    private final BiFunction<ConfigValues, Message, List<Step>> sender;

    /** A notification is retried until all targets have it, and this one must not get it each time. */
    private final Queue<String> delivered = Queues.synchronizedQueue(EvictingQueue.create(REMEMBERED));

    private volatile boolean wasSet;

    SiteTarget(
            ConfigSection section,
            Function<ConfigSection, CompletionStage<ConfigValues>> store,
            BiFunction<ConfigValues, Message, List<Step>> sender) {
        this.section = section;
        this.store = store;
        this.sender = sender;
    }

    /**
     * Returns the targets that a site can have. The mail library is loaded at its first use.
     *
     * @param store reads a section with its secrets, also without a primary
     */
    public static List<SiteTarget> all(
            Function<ConfigSection, CompletionStage<ConfigValues>> store, ProxySelector proxy) {
        Duration limit = Duration.ofSeconds(SECONDS);
        return List.of(
                new SiteTarget(
                        new WebhookSection(), store, (values, message) -> SiteWebhook.send(values, message, proxy)),
                new SiteTarget(
                        new MailSection(), store, (values, message) -> new MailDelivery(values, limit).send(message)));
    }

    /** Returns a receiver that succeeds when every target that is set has the message. */
    public static Receiver toEach(List<SiteTarget> targets) {
        return new AllTargets(targets);
    }

    private record AllTargets(List<SiteTarget> targets) implements Receiver {

        @Override
        public Optional<String> tell(Message message) {
            List<Optional<String>> results = targets.stream()
                    .map(target -> target.tell(message))
                    .filter(problem -> !problem.equals(Optional.of(NOT_SET)))
                    .toList();
            return results.isEmpty()
                    ? Optional.of(NOT_SET)
                    : results.stream()
                            .flatMap(Optional::stream)
                            .reduce((first, second) -> first + "; " + second)
                            .map(problem -> Identifier.sanitizeText(problem, MAX_PROBLEM));
        }

        @Override
        public void resolveEarly(Message problem, Message resolution) {
            for (SiteTarget target : targets) {
                if (target.delivered.contains(problem.id())) {
                    Optional<String> failure = target.tell(resolution);
                    failure.ifPresent(why -> LOG.warn("notification {} was not delivered: {}", resolution.id(), why));
                }
            }
        }
    }

    public ConfigSection section() {
        return section;
    }

    /** Never waits: a late answer counts for the next call. A section that cannot be read counts as set. */
    public boolean isSet() {
        store.apply(section).whenComplete((values, failure) -> wasSet = failure != null || !values.isEmpty());
        return wasSet;
    }

    /** Sends a message with the given values. It was delivered if the last step succeeded. */
    public List<Step> send(ConfigValues values, Message message) {
        return values.isEmpty() ? List.of(Step.failed("Read the settings", NOT_SET)) : sender.apply(values, message);
    }

    @Override
    public Optional<String> tell(Message message) {
        if (delivered.contains(message.id())) {
            return Optional.empty();
        }
        try {
            ConfigValues values = store.apply(section).toCompletableFuture().get(SECONDS, TimeUnit.SECONDS);
            return values.isEmpty() ? Optional.of(NOT_SET) : outcome(message, send(values, message));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(section.id() + ": cannot read the settings: "
                    + Objects.requireNonNullElse(Throwables.getRootCause(e).getMessage(), "timed out"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    private Optional<String> outcome(Message message, List<Step> steps) {
        Step last = steps.get(steps.size() - 1);
        if (last.problem().isEmpty()) {
            delivered.add(message.id());
            steps.stream()
                    .flatMap(step -> step.problem().stream())
                    .forEach(problem -> LOG.warn("notification {} was delivered in part: {}", message.id(), problem));
        }
        return last.problem().map(problem -> section.id() + ": " + last.title() + ": " + problem);
    }
}
