package io.usher.core.state.answer;

import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.state.encoding.TextHash;
import java.util.List;
import java.util.Optional;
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
    private final AnswerPacker packer = new AnswerPacker();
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
        packer.pack(answer, (block, placeInBlock) -> add(block, placeInBlock, answer.request()));
    }

    /** Shares the blocks of a packed list, so that a broker that loads a snapshot does not hold them twice. */
    void addAll(List<RememberedAnswer> answers) {
        if (answers instanceof PackedAnswers packed) {
            packed.forEachPacked(
                    (block, place) -> add(block, place, block.get(place).request()));
        } else {
            answers.forEach(this::add);
        }
    }

    private void add(AnswerBlock block, int placeInBlock, RequestId request) {
        if (size() == blocks.length) {
            grow();
        }
        blocks[place(next)] = block;
        placesInBlock[place(next)] = placeInBlock;
        chain(TextHash.of(request.value()));
    }

    void removeFirst() {
        if (!crowded.isEmpty()) {
            crowded.remove(answer(oldest).request());
        }
        blocks[place(oldest)] = null;
        oldest++;
    }

    /** All answers in order of arrival. */
    List<RememberedAnswer> image() {
        PackedAnswers all = new PackedAnswers(size());
        for (long number = oldest; number < next; number++) {
            all.append(blocks[place(number)], placesInBlock[place(number)]);
        }
        return all;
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
}
