package io.usher.core.state.answer;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.ObjIntConsumer;

/**
 * A list of answers in the compact form of the window. Half a million of them as objects would need several times the
 * heap of the running broker. They are unpacked while they are read, so reading may take long. Can only be appended to.
 */
public final class PackedAnswers extends AbstractList<RememberedAnswer> implements RandomAccess {
    private static final int FIRST_LENGTH = 16;

    private final AnswerPacker packer = new AnswerPacker();
    private AnswerBlock[] blocks;
    private int[] places;
    private int size;

    public PackedAnswers() {
        this(FIRST_LENGTH);
    }

    PackedAnswers(int capacity) {
        blocks = new AnswerBlock[capacity];
        places = new int[capacity];
    }

    @Override
    public boolean add(RememberedAnswer answer) {
        packer.pack(answer, this::append);
        return true;
    }

    void append(AnswerBlock block, int place) {
        if (size == blocks.length) {
            blocks = Arrays.copyOf(blocks, Math.max(FIRST_LENGTH, 2 * size));
            places = Arrays.copyOf(places, blocks.length);
        }
        blocks[size] = block;
        places[size++] = place;
    }

    /** Passes on each answer without a copy. */
    void forEachPacked(ObjIntConsumer<AnswerBlock> action) {
        for (int i = 0; i < size; i++) {
            action.accept(blocks[i], places[i]);
        }
    }

    @Override
    public RememberedAnswer get(int index) {
        return blocks[Objects.checkIndex(index, size)].get(places[index]);
    }

    @Override
    public int size() {
        return size;
    }
}
