package io.usher.node.api.call;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * One page of a list.
 *
 * @param objects in order of key
 * @param last key after which the next page begins; empty at the end of the list
 */
public record Listing<T>(List<T> objects, Optional<String> last) {

    public Listing {
        objects = List.copyOf(objects);
    }

    /**
     * Cuts a page out of objects in order of key.
     *
     * @param found all objects that match
     */
    public static <T> Listing<T> of(Page page, Collection<T> found, Function<T, String> key, Predicate<T> wanted) {
        Predicate<T> isAfter = object -> page.after()
                .map(after -> key.apply(object).compareTo(after) > 0)
                .orElse(true);
        List<T> oneMore = found.stream()
                .filter(isAfter)
                .filter(wanted)
                .limit(page.size() + 1L)
                .toList();
        if (oneMore.size() <= page.size()) {
            return new Listing<>(oneMore, Optional.empty());
        }
        List<T> objects = oneMore.subList(0, page.size());
        return new Listing<>(objects, Optional.of(key.apply(objects.get(objects.size() - 1))));
    }

    /** Ends the page early, after the object with which the sum of sizes exceeds a bound. */
    public Listing<T> within(int bound, ToIntFunction<T> size, Function<T, String> key) {
        int sum = 0;
        for (int i = 0; i < objects.size() - 1; i++) {
            sum += size.applyAsInt(objects.get(i));
            if (sum > bound) {
                return new Listing<>(objects.subList(0, i + 1), Optional.of(key.apply(objects.get(i))));
            }
        }
        return this;
    }

    /** Returns the token for the next page; an empty text at the end. */
    public String nextToken(Page page) {
        return last.map(page::tokenAfter).orElse("");
    }

    public <R> Listing<R> map(Function<T, R> mapping) {
        return new Listing<>(objects.stream().map(mapping).toList(), last);
    }
}
