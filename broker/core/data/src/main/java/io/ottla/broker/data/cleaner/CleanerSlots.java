package io.ottla.broker.data.cleaner;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Limits how many logs are compacted at a time. Each compaction takes memory, and needs a slot. There are as many slots
 * as cleaner threads. Shards get slots in the order in which they asked. Any thread may call the methods. They do their
 * work on the {@code KeeperThread}, which owns the data folders and this state.
 */
final class CleanerSlots {
    private final Executor keeper;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int slots;
    private int free;

    CleanerSlots(Executor keeper, int slots) {
        this.keeper = keeper;
        this.slots = slots;
        this.free = slots;
    }

    /** Asks for a slot, and runs {@code granted} on the keeper's thread when one is free. */
    void want(Runnable granted) {
        keeper.execute(() -> {
            waiting.add(granted);
            grant();
        });
    }

    /** Gives a slot back. */
    void release() {
        keeper.execute(() -> {
            free++;
            grant();
        });
    }

    /** Changes the number of slots. Running compactions keep theirs. */
    void resize(int wanted) {
        keeper.execute(() -> {
            free += wanted - slots;
            slots = wanted;
            grant();
        });
    }

    private void grant() {
        while (free > 0 && !waiting.isEmpty()) {
            free--;
            waiting.remove().run();
        }
    }
}
