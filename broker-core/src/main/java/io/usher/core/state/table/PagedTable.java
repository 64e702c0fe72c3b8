package io.usher.core.state.table;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A table of rows in order of their keys, stored side by side in pages: a tree has an object for every row, which the
 * garbage collector has to move and every search to read from distant memory. Made for keys that mostly arrive in
 * order.
 *
 * @param <K> names a row and follows from it
 */
public final class PagedTable<K extends Comparable<? super K>, R> {

    /** Maximum rows of a page: an insertion may have to move as many. */
    private static final int PAGE = 512;

    private final Function<R, K> key;
    // Only the first page may be empty, and only when it is alone.
    private final List<List<R>> pages = new ArrayList<>(1);
    private int size;

    public PagedTable(Function<R, K> key) {
        this.key = key;
        pages.add(new ArrayList<>());
    }

    public int size() {
        return size;
    }

    public Optional<R> find(K wanted) {
        List<R> page = pages.get(pageOf(wanted));
        int place = place(page, wanted);
        return place < 0 ? Optional.empty() : Optional.of(page.get(place));
    }

    /** All rows in order: a view of the table, which must not change while it is read. */
    public Collection<R> all() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<R> iterator() {
                return new Rows<>(pages.iterator());
            }

            @Override
            public int size() {
                return size;
            }

            // Copies whole pages: a snapshot pauses the broker for this, and runs too rarely for the JIT to compile
            // a loop.
            @Override
            public Object[] toArray() {
                Object[] rows = new Object[size];
                int next = 0;
                for (List<R> page : pages) {
                    System.arraycopy(page.toArray(), 0, rows, next, page.size());
                    next += page.size();
                }
                return rows;
            }
        };
    }

    public Optional<R> last() {
        List<R> page = pages.get(pages.size() - 1);
        return page.isEmpty() ? Optional.empty() : Optional.of(page.get(page.size() - 1));
    }

    /** The first rows whose keys are above the given one. */
    public List<R> after(K earlier, int limit) {
        int number = pageOf(earlier);
        List<R> page = pages.get(number);
        int place = place(page, earlier);
        int next = place < 0 ? -place - 1 : place + 1;
        return Stream.concat(
                        page.subList(next, page.size()).stream(),
                        pages.subList(number + 1, pages.size()).stream().flatMap(List::stream))
                .limit(limit)
                .toList();
    }

    /**
     * Adds or replaces a row.
     *
     * @return the former row with its key
     */
    public Optional<R> put(R row) {
        K added = key.apply(row);
        int number = pageOf(added);
        List<R> page = pages.get(number);
        int place = place(page, added);
        if (place >= 0) {
            return Optional.of(page.set(place, row));
        }
        int next = -place - 1;
        if (page.size() < PAGE) {
            page.add(next, row);
        } else if (next == PAGE && number == pages.size() - 1) {
            // Appended rows leave full pages behind.
            pages.add(number + 1, new ArrayList<>(List.of(row)));
        } else {
            List<R> upper = page.subList(PAGE / 2, PAGE);
            pages.add(number + 1, new ArrayList<>(upper));
            upper.clear();
            return put(row);
        }
        size++;
        return Optional.empty();
    }

    /**
     * Removes a row.
     *
     * @return the row, if it was present
     */
    public Optional<R> remove(K gone) {
        int number = pageOf(gone);
        List<R> page = pages.get(number);
        int place = place(page, gone);
        if (place < 0) {
            return Optional.empty();
        }
        R row = page.remove(place);
        size--;
        if (page.size() < PAGE / 4) {
            joinNext(number);
            joinNext(number - 1);
        }
        return Optional.of(row);
    }

    /** Joins two pages that fit into one. */
    private void joinNext(int number) {
        if (number >= 0
                && number + 1 < pages.size()
                && pages.get(number).size() + pages.get(number + 1).size() <= PAGE) {
            pages.get(number).addAll(pages.remove(number + 1));
        }
    }

    /** The page that contains the key, or is the one for it. */
    private int pageOf(K wanted) {
        int low = 0;
        int high = pages.size() - 1;
        // Mostly it is the last page.
        int middle = high;
        while (low < high) {
            if (key.apply(pages.get(middle).get(0)).compareTo(wanted) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
            middle = (low + high + 1) >>> 1;
        }
        return low;
    }

    /** As by {@link Collections#binarySearch}. */
    private int place(List<R> page, K wanted) {
        int low = 0;
        int high = page.size() - 1;
        int middle = high;
        while (low <= high) {
            int order = key.apply(page.get(middle)).compareTo(wanted);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
            middle = (low + high) >>> 1;
        }
        return -low - 1;
    }

    private static final class Rows<R> implements Iterator<R> {

        private final Iterator<List<R>> pages;
        private Iterator<R> page = Collections.emptyIterator();

        Rows(Iterator<List<R>> pages) {
            this.pages = pages;
        }

        @Override
        public boolean hasNext() {
            while (!page.hasNext() && pages.hasNext()) {
                page = pages.next().iterator();
            }
            return page.hasNext();
        }

        @Override
        public R next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no row is left");
            }
            return page.next();
        }
    }
}
