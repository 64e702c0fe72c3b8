package io.usher.core.state.answer;

import io.usher.core.command.Answer.Granted;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** Puts answers into blocks. */
final class AnswerPacker {
    /** The block for the next grant; most lists of answers never get one. */
    private Optional<GrantBlock> grants = Optional.empty();

    /** Packs an answer, and passes on its block and its place there. */
    void pack(RememberedAnswer answer, ObjIntConsumer<AnswerBlock> target) {
        if (answer.reply() instanceof Granted granted) {
            byte[] texts = GrantBlock.texts(answer.request(), granted);
            if (grants.isEmpty() || !grants.get().hasRoomFor(texts.length)) {
                grants = Optional.of(new GrantBlock(texts.length));
            }
            target.accept(grants.get(), grants.get().add(answer, granted, texts));
        } else {
            target.accept(new AnswerBlock.Single(answer), 0);
        }
    }
}
