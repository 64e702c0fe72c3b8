package io.usher.node.cli.client;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.client.CallFailedException;
import io.usher.client.RequestFields;
import io.usher.client.SiteClient;
import io.usher.client.WatchCall;
import io.usher.node.config.Address;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The API of a site as one command uses it: with the request id of the user, as a dry run, or of one broker alone. */
public final class BrokerClient implements AutoCloseable {
    private final ChannelSource source;
    private final CallSettings settings;
    private final Map<String, Address> servers = new LinkedHashMap<>();
    private final SiteClient client;
    private final Optional<Review> review;
    private volatile boolean isAnswered;

    /** Stands between a command and each change that it sends. */
    public interface Review {
        /** Returns the answer to a change; {@code call} sends a request. */
        <Q extends Message, A extends Message> A send(Q request, Function<Q, A> call);
    }

    public BrokerClient(ChannelSource source, CallSettings settings) {
        this(source, settings, Optional.empty());
    }

    private BrokerClient(ChannelSource source, CallSettings settings, Optional<Review> review) {
        this.review = review;
        this.source = source;
        this.settings = settings;
        settings.servers().forEach(server -> servers.put(server.toString(), server));
        this.client = SiteClient.to(servers.keySet().toArray(String[]::new))
                .channels(name -> source.open(Objects.requireNonNull(servers.get(name))))
                .timeout(settings.timeout())
                .pause(settings.pause())
                .build();
    }

    public CallSettings settings() {
        return settings;
    }

    /**
     * Makes a call and returns the answer.
     *
     * @param method a unary method of {@code usher.v1}
     * @param request its request; a request id is filled in where the method takes one and there is none
     * @throws CallFailedException if no broker served it
     */
    public <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, settings.timeout());
    }

    /** Makes a call with its own timeout. */
    public <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        A answer = send(method, request, timeout);
        isAnswered = true;
        return answer;
    }

    /** The server that answered last; empty until a call has succeeded. */
    Optional<Address> answered() {
        return isAnswered ? Optional.ofNullable(servers.get(client.preferredBroker())) : Optional.empty();
    }

    private <Q extends Message, A extends Message> A send(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        if (!RequestFields.isMutation(request)) {
            return client.call(method, request, timeout);
        }
        Q identified = settings.requestId()
                .map(id -> RequestFields.withRequestId(request, id))
                .orElse(request);
        Q change = settings.isDryRun() ? RequestFields.asDryRun(identified) : identified;
        Function<Q, A> call = sent -> client.call(method, sent, timeout);
        return review.isPresent() ? review.get().send(change, call) : call.apply(change);
    }

    /**
     * Follows a stream until the broker ends it; continues with the next broker if the stream breaks off.
     *
     * @throws CallFailedException if the stream was refused, or no broker served it for the time of a call
     */
    public <Q extends Message, A extends Message> void follow(WatchCall<Q, A> watch) {
        client.follow(watch);
    }

    /** Returns a client whose mutations pass a review. */
    public BrokerClient reviewedBy(Review reviewer) {
        return new BrokerClient(source, settings, Optional.of(reviewer));
    }

    /** Returns a client whose mutations are dry runs, without a review. */
    public BrokerClient asDryRun() {
        return new BrokerClient(source, settings.asDryRun());
    }

    /** Returns a client for a single broker. The caller closes it. */
    public BrokerClient only(Address server) {
        return new BrokerClient(source, settings.only(server), review);
    }

    @Override
    public void close() {
        client.close();
    }
}
