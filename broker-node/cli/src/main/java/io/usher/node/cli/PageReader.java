package io.usher.node.cli;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.usher.node.cli.client.BrokerClient;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Reads all pages of a list. Every list of the API has the same fields for that. */
public final class PageReader {
    /** The largest page that a broker sends. */
    private static final int PAGE_SIZE = 1000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "0",
            description = "Maximum number of entries to show; 0 for all. Default: ${DEFAULT-VALUE}.")
    private int limit;

    /** Reads pages until there are no more, or the limit is reached. */
    public <Q extends Message, A extends Message> A read(
            BrokerClient broker, MethodDescriptor<Q, A> method, Q request) {
        requireLimit();
        return read(broker, method, request, limit == 0 ? Integer.MAX_VALUE : limit, whole -> whole);
    }

    /** Reads a chronological list, and keeps only the latest entries up to the limit. */
    public <Q extends Message, A extends Message> A readLatest(
            BrokerClient broker, MethodDescriptor<Q, A> method, Q request) {
        requireLimit();
        return read(broker, method, request, Integer.MAX_VALUE, whole -> limit == 0 ? whole : latest(whole));
    }

    private void requireLimit() {
        if (limit < 0) {
            throw new ParameterException(spec.commandLine(), "expected a --limit of 0 or more, found " + limit);
        }
    }

    /**
     * Puts pages together under the first one's header: a watch from its revision misses nothing.
     *
     * @param kept trims the entries that have been read so far
     */
    private static <Q extends Message, A extends Message> A read(
            BrokerClient broker, MethodDescriptor<Q, A> method, Q request, int max, UnaryOperator<A> kept) {
        A whole = kept.apply(broker.call(method, page(request, "", max)));
        if (nextToken(whole).isEmpty()) {
            return whole;
        }
        Object header = whole.getField(field(whole, "header"));
        while (!nextToken(whole).isEmpty() && count(whole) < max) {
            A next = broker.call(method, page(request, nextToken(whole), max - count(whole)));
            whole = kept.apply(built(
                    whole,
                    whole.toBuilder()
                            .clearField(field(whole, "next_page_token"))
                            .mergeFrom(next)
                            .setField(field(whole, "header"), header)));
        }
        return whole;
    }

    private <A extends Message> A latest(A whole) {
        Message.Builder latest = whole.toBuilder();
        whole.getDescriptorForType().getFields().stream()
                .filter(FieldDescriptor::isRepeated)
                .forEach(field -> {
                    List<?> all = (List<?>) whole.getField(field);
                    latest.setField(field, all.subList(Math.max(0, all.size() - limit), all.size()));
                });
        return built(whole, latest);
    }

    private static <Q extends Message> Q page(Q request, String token, int wanted) {
        return built(
                request,
                request.toBuilder()
                        .setField(field(request, "page_size"), Math.min(PAGE_SIZE, wanted))
                        .setField(field(request, "page_token"), token));
    }

    /** Where the next page begins; empty after the last one. */
    private static String nextToken(Message page) {
        return (String) page.getField(field(page, "next_page_token"));
    }

    private static int count(Message page) {
        return page.getDescriptorForType().getFields().stream()
                .filter(FieldDescriptor::isRepeated)
                .mapToInt(page::getRepeatedFieldCount)
                .sum();
    }

    private static FieldDescriptor field(Message message, String name) {
        return Objects.requireNonNull(message.getDescriptorForType().findFieldByName(name), name);
    }

    @SuppressWarnings("unchecked") // A builder builds the type that made it.
    private static <M extends Message> M built(M origin, Message.Builder changed) {
        return (M) origin.getClass().cast(changed.build());
    }
}
