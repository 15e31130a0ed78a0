package io.ottla.broker.api.transaction;

import io.ottla.broker.api.transaction.ProducerIdBlocks.Block;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Gives out producer ids, each only once. The ids come from blocks that the controller assigns to this broker. The next
 * block is requested early, so producers rarely wait. Used by {@link FreshProducerIds}, on one thread at a time.
 *
 * @param <W> a producer that waits for its id
 */
final class ProducerIds<W> {
    /** The next block is requested when at most a tenth of the ids is left. */
    private static final int PREFETCH_SHARE = 10;

    /** An id, and the producer that gets it. */
    record Grant<W>(W to, long producerId) {}

    private final Queue<W> waiting = new ArrayDeque<>();
    private Block current = new Block(0, 0);
    private Block next;
    private long nextId;
    private long lowestId;
    private boolean requested;

    /** Adds a producer to the queue. It leaves with an id by {@link #grants}, or without one by {@link #refused}. */
    void want(W waiter) {
        waiting.add(waiter);
    }

    /** Gives the free ids to waiting producers, in the order in which they came. */
    List<Grant<W>> grants() {
        List<Grant<W>> grants = new ArrayList<>(waiting.size());
        while (!waiting.isEmpty() && ensureId()) {
            grants.add(new Grant<>(waiting.remove(), nextId));
            nextId++;
        }
        return grants;
    }

    /**
     * True if the caller must now request a block from the controller, and report the outcome to {@link #allotted} or
     * {@link #refused}. Until then, further calls return false.
     */
    boolean takeRequest() {
        boolean needed = !requested && next == null && isRunningLow();
        requested |= needed;
        return needed;
    }

    /** Adds the block that the controller has assigned. */
    void allotted(Block block) {
        requested = false;
        next = block.first() < lowestId ? null : block;
    }

    /** Gives out no more ids below {@code id}. The controller's next block must begin there or later. */
    void skipTo(long id) {
        lowestId = id;
        next = next != null && next.first() < id ? null : next;
        nextId = current.first() < id ? current.end() : nextId;
    }

    /** Called when the controller has assigned no block. Returns the waiting producers, which must get an error. */
    List<W> refused() {
        requested = false;
        List<W> turnedAway = new ArrayList<>(waiting);
        waiting.clear();
        return turnedAway;
    }

    private boolean ensureId() {
        if (nextId >= current.end() && next != null) {
            current = next;
            next = null;
            nextId = current.first();
        }
        return nextId < current.end();
    }

    private boolean isRunningLow() {
        return current.end() - nextId <= current.size() / PREFETCH_SHARE;
    }
}
