package io.usher.core.state.answer;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.state.encoding.TextHash;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Answers in order of arrival, looked up by request. The cost of garbage collection for half a million of them grows
 * with the references between them, so they are chained by number. A request that is present must not be added again.
 */
final class AnswerTable {

    /** Longest chain. Longer ones would need request ids that were chosen to collide. */
    private static final int CHAIN = 16;

    private static final int FIRST_LENGTH = 16;

    // Answers are numbered from 1 in order of arrival; the number gives the place, so the latest replace the oldest.
    private AnswerBlock[] blocks = new AnswerBlock[FIRST_LENGTH];
    private int[] placesInBlock = new int[FIRST_LENGTH];
    private int[] hashes = new int[FIRST_LENGTH];
    // A chain begins with its latest answer, by hash, and continues with the one before, by place, to the oldest of
    // all.
    private long[] latest = new long[FIRST_LENGTH];
    private long[] earlier = new long[FIRST_LENGTH];
    // Numbers of answers that found no room in their chain.
    private final SortedMap<RequestId, Long> crowded = new TreeMap<>();
    // The block for the next grant.
    private GrantBlock grants = new GrantBlock(0);
    private long oldest = 1;
    private long next = 1;

    int size() {
        return (int) (next - oldest);
    }

    /** When the oldest answer was given. There must be one. */
    LogTime oldestAnswered() {
        int place = place(oldest);
        return blocks[place].answered(placesInBlock[place]);
    }

    Optional<RememberedAnswer> find(RequestId request) {
        int hash = TextHash.of(request.value());
        for (long number = latest[place(hash)]; number >= oldest; number = earlier[place(number)]) {
            int place = place(number);
            if (hashes[place] == hash && blocks[place].isOf(placesInBlock[place], request)) {
                return Optional.of(answer(number));
            }
        }
        return Optional.ofNullable(crowded.get(request)).map(this::answer);
    }

    void add(RememberedAnswer answer) {
        if (size() == blocks.length) {
            grow();
        }
        int place = place(next);
        if (answer.reply() instanceof Granted granted) {
            byte[] texts = GrantBlock.texts(answer.request(), granted);
            if (!grants.hasRoomFor(texts.length)) {
                grants = new GrantBlock(texts.length);
            }
            blocks[place] = grants;
            placesInBlock[place] = grants.add(answer, granted, texts);
        } else {
            blocks[place] = new AnswerBlock.Single(answer);
            placesInBlock[place] = 0;
        }
        chain(TextHash.of(answer.request().value()));
    }

    void removeFirst() {
        if (!crowded.isEmpty()) {
            crowded.remove(answer(oldest).request());
        }
        blocks[place(oldest)] = null;
        oldest++;
    }

    /** All answers in order of arrival. Unpacked while they are read, so reading may take long. */
    List<RememberedAnswer> image() {
        AnswerBlock[] allBlocks = new AnswerBlock[size()];
        int[] allPlaces = new int[size()];
        for (int i = 0; i < allBlocks.length; i++) {
            int place = place(oldest + i);
            allBlocks[i] = blocks[place];
            allPlaces[i] = placesInBlock[place];
        }
        return new Image(allBlocks, allPlaces);
    }

    private RememberedAnswer answer(long number) {
        int place = place(number);
        return blocks[place].get(placesInBlock[place]);
    }

    /** Gives the answer that was written last its number, and adds it to its chain. */
    private void chain(int hash) {
        int chain = place(hash);
        int length = 0;
        for (long number = latest[chain]; number >= oldest; number = earlier[place(number)]) {
            length++;
        }
        if (length < CHAIN) {
            earlier[place(next)] = latest[chain];
            latest[chain] = next;
        } else {
            crowded.put(answer(next).request(), next);
        }
        hashes[place(next)] = hash;
        next++;
    }

    private void grow() {
        AnswerBlock[] oldBlocks = blocks;
        int[] oldPlaces = placesInBlock;
        int[] oldHashes = hashes;
        long end = next;
        blocks = new AnswerBlock[2 * oldBlocks.length];
        placesInBlock = new int[blocks.length];
        hashes = new int[blocks.length];
        latest = new long[blocks.length];
        earlier = new long[blocks.length];
        crowded.clear();
        next = oldest;
        while (next < end) {
            int before = (int) next & (oldBlocks.length - 1);
            blocks[place(next)] = oldBlocks[before];
            placesInBlock[place(next)] = oldPlaces[before];
            chain(oldHashes[before]);
        }
    }

    private int place(long number) {
        return (int) number & (blocks.length - 1);
    }

    private static final class Image extends AbstractList<RememberedAnswer> implements RandomAccess {

        private final AnswerBlock[] blocks;
        private final int[] places;

        Image(AnswerBlock[] blocks, int[] places) {
            this.blocks = blocks;
            this.places = places;
        }

        @Override
        public RememberedAnswer get(int index) {
            return blocks[index].get(places[index]);
        }

        @Override
        public int size() {
            return blocks.length;
        }
    }
}
