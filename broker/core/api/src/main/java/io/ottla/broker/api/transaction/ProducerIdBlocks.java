package io.ottla.broker.api.transaction;

import java.util.Optional;
import java.util.function.Consumer;

/** Provides blocks of producer ids. A broker gets them from the controller. */
@FunctionalInterface
public interface ProducerIdBlocks {
    /** {@code size} ids from {@code first} on. */
    record Block(long first, int size) {
        long end() {
            return first + size;
        }
    }

    /**
     * Asks for a block that no broker had before. The answer is empty when the request fails. It may come on any
     * thread.
     */
    void allocate(Consumer<Optional<Block>> answer);
}
